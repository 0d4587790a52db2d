package io.tidemark.common.admin.cluster;

import io.tidemark.common.status.NodeStatusResponse;

/** Judges from a node's status whether it has lost the active controller, so that its metadata may be old. */
public final class ControllerSilence {
    /** Brokers send heartbeats every half second; a node that has missed three of them is out of contact. */
    public static final long MAX_SILENCE_MS = 1_500;

    private ControllerSilence() {}

    /** Whether the node is not ready, and no active controller has answered it for a while. */
    public static boolean isLost(NodeStatusResponse status) {
        long silentMs = status.getControllerSilentMs();
        return !status.getReady() && (silentMs < 0 || silentMs >= MAX_SILENCE_MS);
    }
}
