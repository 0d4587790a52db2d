package io.tidemark.replication.isr;

import com.carrotsearch.hppc.IntLongHashMap;
import io.tidemark.common.peer.TimerLag;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.function.IntSupplier;

/**
 * How long a member may fetch nothing of a partition before it counts as silent. That is
 * {@link ReplicationLimits#quickLagMs}, or up to {@link ReplicationLimits#stallMs} if there is a sign that it is merely
 * busy, and the node's allowance. Owned by the shard; one entry for each broker.
 */
final class SilenceAllowance {
    /** A member may take this many times as long for a fetch as any has recently. */
    private static final int SLOWDOWN = 8;
    /** A timer waits for a processor once, and a fetch about this many times. */
    private static final int WAITS_PER_FETCH = 6;

    private final ReplicationLimits limits;
    private final IntSupplier allowanceMs;
    private final IntLongHashMap activeUntilMs = new IntLongHashMap();
    private long warmFromMs = Long.MIN_VALUE;
    private long slowestFetchMs;
    private long slowestExpiryMs = Long.MIN_VALUE;

    SilenceAllowance(ReplicationLimits limits, IntSupplier allowanceMs) {
        this.limits = limits;
        this.allowanceMs = allowanceMs;
    }

    /** Records that a broker has fetched any partition of the shard. */
    void fetched(int brokerId, long nowMs) {
        activeUntilMs.put(brokerId, nowMs + limits.quickLagMs());
    }

    /**
     * Records how long a member took to report the records that it was sent. More than {@link ReplicationLimits#stallMs}
     * is no sign of load, but the end of an outage, such as a pause of this process.
     */
    void acknowledged(long tookMs, long nowMs) {
        if (tookMs > limits.stallMs() || (tookMs < slowestFetchMs && nowMs < slowestExpiryMs))
            return;
        slowestFetchMs = tookMs;
        slowestExpiryMs = nowMs + limits.stallMs();
    }

    /**
     * Records how late a timer of waiting writers was. That shows a busy machine before any slow fetch has ended. At the
     * first one, the followers of a new cluster may still be loading their classes.
     *
     * @param isPause whether it was so late that the followers get their full time again anyway
     */
    void timerFired(long lateMs, boolean isPause, long nowMs) {
        if (!isPause && lateMs > TimerLag.BUSY_LAG_MS)
            acknowledged(WAITS_PER_FETCH * (lateMs - TimerLag.BUSY_LAG_MS), nowMs);
        if (warmFromMs == Long.MIN_VALUE)
            warmFromMs = nowMs + limits.warmUpMs();
    }

    long allowedMs(ReplicaProgress member, boolean mayWaitForDisk, long nowMs) {
        return extendedMs(usualMs(member, mayWaitForDisk, nowMs));
    }

    /** Adds the node's allowance to a time for a member. */
    long extendedMs(long usualMs) {
        return Math.min(usualMs + allowanceMs.getAsInt(), Math.max(usualMs, limits.replicaLagTimeMaxMs()));
    }

    private long usualMs(ReplicaProgress member, boolean mayWaitForDisk, long nowMs) {
        if (mayWaitForDisk || nowMs < warmFromMs
                || nowMs < activeUntilMs.getOrDefault(member.brokerId(), Long.MIN_VALUE))
            return limits.stallMs();
        return Math.clamp(nowMs < slowestExpiryMs ? SLOWDOWN * slowestFetchMs : 0, limits.quickLagMs(),
                limits.stallMs());
    }
}
