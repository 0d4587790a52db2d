package io.tidemark.replication.flow;

import io.tidemark.replication.replica.ReplicationLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slows writers down to half the rate at which followers outside the ISR copy, if these would otherwise not catch up.
 * The window does not do that, since the high watermark does not wait for such a follower. A follower fetches its
 * partitions in turns, so all partitions of the shard are judged together, once in each period. Owned by the shard.
 */
final class CatchUpPace {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUpPace.class);

    /** The part of the followers' rate that writers get. They also lose no more than this part in one period. */
    private static final double WRITERS_PART = 0.5;

    /** Writers are slowed down unless the followers are faster by this factor. */
    private static final double MIN_GAIN = 1.1;

    /** The same for writers that are held back already: they take all that there is, and only finish later. */
    private static final double MIN_GAIN_IF_SATURATED = 1.5;

    /** Followers that are this many times slower than the writers were are left to themselves. */
    private static final int SLOW_FACTOR = 4;

    /** Less than this in a period is not what keeps a follower behind. */
    static final long MIN_PERIOD_BYTES = 1L << 20;

    /** The rest after slow followers were left to themselves doubles each time, between these numbers of periods. */
    static final int MIN_REST_PERIODS = 2;
    static final int MAX_REST_PERIODS = 128;

    /** The longest wait. Each partition may append once within it, so a shorter one would let large batches exceed the rate. */
    private static final int MAX_DEBT_PERIODS = 2;

    /**
     * How far writers whose load fitted may fall behind, since their clients may queue what they cannot send. With one more
     * period it is half of the shortest usual timeout.
     */
    static final int MAX_BEHIND_PERIODS = 2;

    /** The time that they then get to send what they have queued. */
    static final int RECOVERY_PERIODS = 6;

    private final SharedWindow shared;
    private final WriterRecovery recovery;
    private final long periodMs;
    private final long burstMs;
    private long periodStartMs;
    private long writtenBytes;
    private long copiedBytes;
    private int writtenPartitions;

    /** The writers' rate; 0 while they are not slowed down. */
    private double bytesPerMs;
    private double unpacedBytesPerMs;
    private int sharingPartitions;
    private boolean wereWritersSaturated;
    private double behindMs;

    /** When all that was written will have been paid for at that rate. */
    private double paidMs;
    private long restUntilMs = Long.MIN_VALUE;
    private int restPeriods = MIN_REST_PERIODS;

    CatchUpPace(SharedWindow shared, ReplicationLimits limits, WriterRecovery recovery, long nowMs) {
        this.recovery = recovery;
        this.shared = shared;
        periodMs = 2 * limits.stallMs();
        burstMs = limits.windowMs();
        periodStartMs = nowMs;
    }

    /**
     * The account of one partition that has a follower outside the ISR. It pays for an append afterwards: at an equal
     * part of the rate, or sooner if the others leave theirs unused. So a light writer never waits.
     */
    final class Share {
        private long countedPeriodMs = Long.MIN_VALUE;
        private double ownPaidMs;

        /** @param bytes of the append, times the followers that catch up */
        void appended(long bytes) {
            double nowMs = roll();
            writtenBytes += bytes;
            if (countedPeriodMs != periodStartMs)
                writtenPartitions++;
            countedPeriodMs = periodStartMs;
            if (bytesPerMs == 0)
                return;
            double costMs = Math.min(bytes / bytesPerMs, (double) (periodMs - burstMs));
            paidMs = Math.min(Math.max(paidMs, nowMs) + costMs, nowMs + MAX_DEBT_PERIODS * periodMs);
            ownPaidMs = Math.min(Math.max(ownPaidMs, nowMs) + costMs * sharingPartitions, paidMs);
        }

        void copied(int bytes) {
            roll();
            copiedBytes += bytes;
        }

        boolean isPaced() {
            roll();
            return bytesPerMs > 0;
        }

        /** Returns how long the partition is to wait before its next append. */
        long delayMs() {
            long nowMs = roll();
            return bytesPerMs == 0 ? 0 : Math.max(0, (long) ownPaidMs - burstMs - nowMs);
        }
    }

    /** Ends the period if it is over, and returns the time. */
    private long roll() {
        long nowMs = shared.nowMs();
        long elapsedMs = nowMs - periodStartMs;
        if (elapsedMs < periodMs)
            return nowMs;
        boolean isBusy = elapsedMs < 2 * periodMs && Math.max(writtenBytes, copiedBytes) >= MIN_PERIOD_BYTES;
        if (!isBusy || writtenBytes == 0 || nowMs < restUntilMs || recovery.isActive(nowMs))
            bytesPerMs = 0;
        else if (bytesPerMs == 0)
            beginIfNeeded(writtenBytes / (double) elapsedMs, copiedBytes / (double) elapsedMs);
        else if (haveFallenTooFarBehind(elapsedMs))
            letWritersRecover(nowMs);
        else
            adjust(copiedBytes / (double) elapsedMs, nowMs);
        sharingPartitions = writtenPartitions;
        periodStartMs = nowMs;
        writtenBytes = 0;
        copiedBytes = 0;
        writtenPartitions = 0;
        return nowMs;
    }

    /** A follower may be slow only because of the writers. That is tried at the expense of those that wait anyway. */
    private void beginIfNeeded(double written, double copied) {
        boolean isNeeded = shared.isSaturated() ? copied > 0 && copied < MIN_GAIN_IF_SATURATED * written
                : copied >= written / SLOW_FACTOR && copied < MIN_GAIN * written;
        if (!isNeeded)
            return;
        unpacedBytesPerMs = written;
        wereWritersSaturated = shared.isSteadilySaturated();
        behindMs = 0;
        bytesPerMs = WRITERS_PART * Math.max(written, copied);
        LOG.info("Slowing writers down from {} to {} kB/s, so that followers outside the ISR catch up",
                Math.round(written), Math.round(bytesPerMs));
    }

    /** Adds what the period has cost the writers. */
    private boolean haveFallenTooFarBehind(long elapsedMs) {
        behindMs = Math.max(0, behindMs + elapsedMs - writtenBytes / unpacedBytesPerMs);
        return !wereWritersSaturated && behindMs >= MAX_BEHIND_PERIODS * periodMs;
    }

    private void letWritersRecover(long nowMs) {
        LOG.info("No longer slowing writers down for followers outside the ISR, since they are {} ms behind",
                Math.round(behindMs));
        bytesPerMs = 0;
        recovery.grantUntil(nowMs + RECOVERY_PERIODS * periodMs);
    }

    private void adjust(double copied, long nowMs) {
        if (copied >= unpacedBytesPerMs / SLOW_FACTOR) {
            bytesPerMs = WRITERS_PART * Math.max(bytesPerMs, copied);
            restPeriods = MIN_REST_PERIODS;
            return;
        }
        LOG.info("No longer slowing writers down for followers outside the ISR, which copy only {} kB/s",
                Math.round(copied));
        bytesPerMs = 0;
        restUntilMs = nowMs + restPeriods * periodMs;
        restPeriods = Math.min(2 * restPeriods, MAX_REST_PERIODS);
    }
}
