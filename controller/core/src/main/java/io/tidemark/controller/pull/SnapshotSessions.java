package io.tidemark.controller.pull;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.call.SnapshotChunk;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots that are being sent, one per node: a node that reconnects continues where it was. A session without
 * requests is removed after {@link #EXPIRY_MS}. Confined to the controller's shard.
 */
final class SnapshotSessions {
    /** The maximum number of sessions; each keeps an image and a chunk of it. */
    static final int MAX_SESSIONS = 16;

    /** How long a session is kept without a request, in milliseconds. */
    static final long EXPIRY_MS = 10_000;

    private final Clock clock;
    private final Map<Integer, SnapshotSession> byNode = new LinkedHashMap<>();

    SnapshotSessions(Clock clock) {
        this.clock = clock;
    }

    boolean isEmpty() {
        return byNode.isEmpty();
    }

    /** Starts a new session for a node; returns false when the maximum is reached. */
    boolean begin(int nodeId, ClusterImage image) {
        expire();
        if (byNode.size() >= MAX_SESSIONS && !byNode.containsKey(nodeId))
            return false;
        byNode.put(nodeId, new SnapshotSession(image, clock.monotonicNanos()));
        return true;
    }

    /**
     * Returns a chunk of the snapshot that the node is loading; null if there is no such session and the node must
     * start again.
     */
    @Nullable
    SnapshotChunk chunk(int nodeId, long endOffset, long position, int maxBytes) {
        SnapshotSession session = byNode.get(nodeId);
        if (session == null || session.endOffset() != endOffset)
            return null;
        SnapshotChunk chunk = session.chunkAt(position, maxBytes, clock.monotonicNanos());
        if (chunk == null || (chunk.getLast() && position == 0))
            byNode.remove(nodeId);
        return chunk;
    }

    /** Ends a node's session. */
    void end(int nodeId) {
        byNode.remove(nodeId);
    }

    void endAll() {
        byNode.clear();
    }

    /** Removes the sessions without recent requests. */
    void expire() {
        long oldest = clock.monotonicNanos() - TimeUnit.MILLISECONDS.toNanos(EXPIRY_MS);
        byNode.values().removeIf(each -> each.usedAtNanos() - oldest <= 0);
    }
}
