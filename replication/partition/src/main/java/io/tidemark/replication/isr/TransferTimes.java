package io.tidemark.replication.isr;

import io.tidemark.replication.replica.ReplicationLimits;
import java.util.HashMap;
import java.util.Map;

/**
 * The time that each follower's broker is given to receive and write its recent large responses. It fetches nothing
 * meanwhile, for any partition, and must not count as silent. Owned by the shard; one entry for each broker.
 */
final class TransferTimes {
    /** The slowest transfer that is expected of a healthy link. */
    static final int MIN_BYTES_PER_MS = 512;

    /** The transfer of smaller responses is covered by {@link ReplicationLimits#quickLagMs}. */
    static final int SMALL_RESPONSE_BYTES = 64 << 10;

    /** A transfer may take this many times as long as earlier ones, since other connections may have become busy. */
    private static final int SLOWDOWN = 8;

    /** A load that saturates replication can also block the follower's writes to its disk for seconds. */
    private static final int SATURATED_STALLS = 3;

    private final ReplicationLimits limits;
    private final Map<Integer, Long> dueMs = new HashMap<>();

    TransferTimes(ReplicationLimits limits) {
        this.limits = limits;
    }

    /** @param isSaturated whether writers are held back already, and so not because this follower hangs */
    void sent(ReplicaProgress follower, int responseBytes, boolean isSaturated, long nowMs) {
        if (responseBytes <= SMALL_RESPONSE_BYTES)
            return;
        long slowestMs = responseBytes / MIN_BYTES_PER_MS;
        long usualMs = isSaturated ? SATURATED_STALLS * limits.stallMs()
                : Math.min(slowestMs, limits.stallMs() - limits.quickLagMs());
        // Unless the follower is known to be fast, two lanes of each other shard may be sending as much over the slowest link.
        long sharedMs = Math.min(slowestMs * (2L * limits.shards() - 1),
                (long) (SLOWDOWN * follower.speed().expectedMs(responseBytes)));
        long ms = Math.min(limits.quickLagMs() + Math.max(usualMs, sharedMs), limits.replicaLagTimeMaxMs());
        dueMs.merge(follower.brokerId(), nowMs + ms, Math::max);
    }

    /** Returns whether a broker may still be busy with a large response. */
    boolean isReceiving(int brokerId, long nowMs) {
        return nowMs < dueMs.getOrDefault(brokerId, Long.MIN_VALUE);
    }
}
