package io.tidemark.replication.isr;

import com.carrotsearch.hppc.IntLongHashMap;
import io.tidemark.replication.replica.ReplicationLimits;

/**
 * How long a member may fetch nothing of a partition before it counts as silent. That is
 * {@link ReplicationLimits#quickLagMs}, and up to {@link ReplicationLimits#stallMs} if there is a sign that it is merely
 * busy. Owned by the shard; one entry for each broker.
 */
final class SilenceAllowance {
    /** A member may take this many times as long for a fetch as any has recently. */
    private static final int SLOWDOWN = 8;

    /** A timer may be this late on a machine that is busy, but not starved. */
    private static final long BUSY_LAG_MS = 10;

    /** A timer waits for a processor once, and a fetch about this many times. */
    private static final int WAITS_PER_FETCH = 6;

    private final ReplicationLimits limits;
    private final IntLongHashMap activeUntilMs = new IntLongHashMap();
    private long slowestFetchMs;
    private long slowestExpiryMs = Long.MIN_VALUE;

    SilenceAllowance(ReplicationLimits limits) {
        this.limits = limits;
    }

    /** Records that a broker has fetched any partition of the shard. */
    void fetched(int brokerId, long nowMs) {
        activeUntilMs.put(brokerId, nowMs + limits.quickLagMs());
    }

    /** Records how long a member took to report the records that it was sent. */
    void acknowledged(long tookMs, long nowMs) {
        if (tookMs < slowestFetchMs && nowMs < slowestExpiryMs)
            return;
        slowestFetchMs = tookMs;
        slowestExpiryMs = nowMs + limits.stallMs();
    }

    /** Records how late a timer of the shard was. That shows a starved machine before any slow fetch has ended. */
    void timerFired(long lateMs, long nowMs) {
        if (lateMs > BUSY_LAG_MS)
            acknowledged(WAITS_PER_FETCH * (lateMs - BUSY_LAG_MS), nowMs);
    }

    /** @param isNewPartition whether it has its first leader, so that followers may still be creating their logs */
    long allowedMs(ReplicaProgress member, boolean isNewPartition, long nowMs) {
        boolean isStarting = isNewPartition && member.logEndOffset() == ReplicaProgress.UNKNOWN;
        if (isStarting || nowMs < activeUntilMs.getOrDefault(member.brokerId(), Long.MIN_VALUE))
            return limits.stallMs();
        return Math.clamp(nowMs < slowestExpiryMs ? SLOWDOWN * slowestFetchMs : 0, limits.quickLagMs(),
                limits.stallMs());
    }
}
