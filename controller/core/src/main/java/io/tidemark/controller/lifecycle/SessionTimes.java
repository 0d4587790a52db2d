package io.tidemark.controller.lifecycle;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.peer.Allowance;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.controller.call.LeaseTerms;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** The times after which the active controller replaces a broker. Owned by the controller's shard. */
final class SessionTimes {
    private final int sessionMs;
    private final int intervalMs;
    private final int fileDelayMs;
    private final Allowance allowance;
    private final BooleanSupplier hasLostMajority;
    private final IntSupplier doubtMs;

    /** As {@link BrokerLifecycle#BrokerLifecycle}. */
    SessionTimes(NodeConfig config, Allowance allowance, BooleanSupplier hasLostMajority,
            IntSupplier doubtMs) {
        sessionMs = config.get(QuorumKeys.BROKER_SESSION_TIMEOUT_MS);
        intervalMs = config.get(QuorumKeys.BROKER_HEARTBEAT_INTERVAL_MS);
        fileDelayMs = FailoverDelays.inFile(config);
        this.allowance = allowance;
        this.hasLostMajority = hasLostMajority;
        this.doubtMs = doubtMs;
    }

    int sessionMs() {
        return sessionMs;
    }

    /**
     * Records the time between two heartbeats of a session. One beyond the session and the allowance was a failure, such as
     * a pause of this controller, and must not slow down the next failover.
     */
    void onHeartbeat(long gapMs) {
        if (gapMs > sessionMs + allowance.ms())
            return;
        allowance.onHeartbeat(gapMs - Math.max(intervalMs, LeaseTerms.longestIntervalMs(sessionMs)));
    }

    /** Returns the time that is added to every session. A controller that is cut off steps down within it. */
    long extraMs() {
        return hasLostMajority.getAsBoolean() ? Allowance.MAX_MS : allowance.ms();
    }

    /** Returns how long a reported stall is tolerated. On average it began half an interval before it was noticed. */
    long toleratedStallMs() {
        return sessionMs - intervalMs / 2 + extraMs();
    }

    FailoverDelays delaysIn(ClusterImage image) {
        return new FailoverDelays(image, fileDelayMs);
    }

    LeaseTerms leaseTerms(long metadataOffset) {
        return new LeaseTerms(doubtMs.getAsInt(), sessionMs, fileDelayMs, metadataOffset);
    }
}
