package io.tidemark.replication.flow;

import io.tidemark.replication.replica.ReplicationLimits;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slows writers with acks=all down to half the rate at which followers outside the ISR copy, while these writers take all
 * the capacity and the followers would never catch up. The window does not do that, since the high watermark does not wait
 * for such a follower. A follower fetches its partitions in turns, so all partitions of the shard are judged together, once
 * in each period. Owned by the shard.
 */
final class CatchUpPace {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUpPace.class);

    /** The part of the followers' rate that writers get. They also lose no more than this part in one period. */
    private static final double WRITERS_PART = 0.5;

    /** Writers are slowed down unless the followers are faster by this factor. */
    private static final double MIN_GAIN = 1.5;

    /** Followers that are this many times slower than the writers were are left to themselves. */
    private static final int SLOW_FACTOR = 4;

    /** Less than this in a period is not what keeps a follower behind. */
    static final long MIN_PERIOD_BYTES = 1L << 20;

    /** For how many periods they are then left to themselves. */
    static final int REST_PERIODS = 24;

    /** The longest wait. Each partition may append once within it, so a shorter one would let large batches exceed the rate. */
    private static final int MAX_DEBT_PERIODS = 2;

    private final SharedWindow shared;
    private final long periodMs;
    private final long burstMs;
    private long periodStartMs;
    private long writtenBytes;
    private long queuedBytes;
    private long copiedBytes;
    private int writtenPartitions;

    /** The writers' rate; 0 while they are not slowed down. */
    private double bytesPerMs;
    private double unpacedBytesPerMs;
    private int sharingPartitions;

    /** When all that was written will have been paid for at that rate. */
    private double paidMs;
    private long restUntilMs = Long.MIN_VALUE;

    CatchUpPace(SharedWindow shared, ReplicationLimits limits, long nowMs) {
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

        /**
         * Counts an append.
         *
         * @param bytes its size, times the followers that catch up
         * @param isQueued as {@link ReplicationWindow#hasQueue}
         */
        void appended(long bytes, boolean isQueued) {
            double nowMs = roll();
            writtenBytes += bytes;
            queuedBytes += isQueued ? bytes : 0;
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
        if (!isBusy || writtenBytes == 0 || nowMs < restUntilMs)
            bytesPerMs = 0;
        else if (bytesPerMs == 0)
            beginIfNeeded(writtenBytes / (double) elapsedMs, copiedBytes / (double) elapsedMs);
        else
            adjust(copiedBytes / (double) elapsedMs, nowMs);
        sharingPartitions = writtenPartitions;
        periodStartMs = nowMs;
        writtenBytes = 0;
        queuedBytes = 0;
        copiedBytes = 0;
        writtenPartitions = 0;
        return nowMs;
    }

    /** Writers with few bytes in flight can fill the links without filling a window. */
    private boolean areLinksFull() {
        return shared.isSaturated() || queuedBytes > writtenBytes / 2;
    }

    /** Unless the writers fill the links, they leave a follower that is as fast as the others room to catch up. */
    private void beginIfNeeded(double written, double copied) {
        if (!areLinksFull() || copied == 0 || copied >= MIN_GAIN * written)
            return;
        unpacedBytesPerMs = written;
        bytesPerMs = WRITERS_PART * Math.max(written, copied);
        LOG.info("Slowing writers down from {} to {} kB/s, so that followers outside the ISR catch up",
                Math.round(written), Math.round(bytesPerMs));
    }

    private void adjust(double copied, long nowMs) {
        if (copied >= unpacedBytesPerMs / SLOW_FACTOR) {
            bytesPerMs = WRITERS_PART * Math.max(bytesPerMs, copied);
            return;
        }
        LOG.info("No longer slowing writers down for followers outside the ISR, which copy only {} kB/s",
                Math.round(copied));
        bytesPerMs = 0;
        restUntilMs = nowMs + REST_PERIODS * periodMs;
    }
}
