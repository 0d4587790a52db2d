package io.tidemark.replication.isr;

import com.carrotsearch.hppc.IntLongHashMap;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.delay.DelayAllowance;
import io.tidemark.common.port.delay.TimerLag;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.function.IntSupplier;

/**
 * How long a member may fetch nothing of a partition before it counts as silent. That is
 * {@link ReplicationLimits#quickLagMs}, and up to {@link ReplicationLimits#stallMs} if there is a sign that it is merely
 * busy. On a congested network or a starved machine these times grow, up to the lag time. A shard assumes such a machine
 * when its first writers wait: no timer has measured it yet, and the followers of a new cluster are still loading their
 * classes. Owned by the shard; one entry for each broker.
 */
final class SilenceAllowance {
    /** A member may take this many times as long for a fetch as any has recently. */
    private static final int SLOWDOWN = 8;

    /** One pause delays the timers of all partitions, so only one in this time counts towards starvation. */
    private static final int SAMPLE_INTERVAL_MS = 100;

    private static final int MAX_STARVATION_MS = 10_000;

    /** A timer waits for a processor once, and a fetch about this many times. */
    private static final int WAITS_PER_FETCH = 6;

    private static final long NO_SAMPLE = Long.MIN_VALUE;

    private final ReplicationLimits limits;
    private final IntLongHashMap activeUntilMs = new IntLongHashMap();
    private final TimerLag timers = new TimerLag();
    private final DelayAllowance starvation;
    private final IntSupplier congestionMs;
    private long nextSampleMs = NO_SAMPLE;
    private long slowestFetchMs;
    private long slowestExpiryMs = Long.MIN_VALUE;

    SilenceAllowance(Clock clock, ReplicationLimits limits, IntSupplier congestionMs) {
        this.congestionMs = congestionMs;
        this.limits = limits;
        starvation = new DelayAllowance(clock, MAX_STARVATION_MS, TimerLag.STARVATION_HALF_LIFE_MS);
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
     * Records how late a timer of the shard was. That shows a starved machine before any slow fetch has ended.
     *
     * @param isPause whether it was so late that the followers get their full time again anyway
     */
    void timerFired(long lateMs, boolean isPause, long nowMs) {
        if (!isPause && lateMs > TimerLag.BUSY_LAG_MS)
            acknowledged(WAITS_PER_FETCH * (lateMs - TimerLag.BUSY_LAG_MS), nowMs);
        if (nextSampleMs == NO_SAMPLE)
            starvation.raiseTo(limits.firstQuickLagMs());
        if (nowMs >= nextSampleMs) {
            nextSampleMs = nowMs + SAMPLE_INTERVAL_MS;
            timers.onExpired(lateMs);
            starvation.observe(timers.starvationMs());
        }
    }

    long allowedMs(ReplicaProgress member, boolean mayWaitForDisk, long nowMs) {
        return Math.min(stretchedMs(usualMs(member, mayWaitForDisk, nowMs)) + congestionMs.getAsInt(),
                limits.replicaLagTimeMaxMs());
    }

    /** Returns what becomes of a time for a member on this machine, as starved as it is now. */
    long stretchedMs(long usualMs) {
        return Math.clamp(usualMs * starvation.allowanceMs() / limits.quickLagMs(), usualMs,
                Math.max(usualMs, limits.replicaLagTimeMaxMs()));
    }

    private long usualMs(ReplicaProgress member, boolean mayWaitForDisk, long nowMs) {
        if (mayWaitForDisk || nowMs < activeUntilMs.getOrDefault(member.brokerId(), Long.MIN_VALUE))
            return limits.stallMs();
        return Math.clamp(nowMs < slowestExpiryMs ? SLOWDOWN * slowestFetchMs : 0, limits.quickLagMs(),
                limits.stallMs());
    }
}
