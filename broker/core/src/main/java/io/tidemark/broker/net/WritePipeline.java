package io.tidemark.broker.net;

import java.util.concurrent.TimeUnit;

/**
 * Limits the unanswered writes of a connection whose client would store them again after a failure. A new connection
 * begins with one, since the failure that ended its predecessor may last, and each response allows one more. A write
 * that takes much longer than usual shows that replication has stalled, and allows none. {@link BytesInDoubt} limits
 * their size. Owned by the connection's shard.
 */
final class WritePipeline {
    /** A write is overdue after twice the usual time and this one. */
    static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The average moves by this fraction of the way to each sample, as TCP's round-trip time does. */
    private static final int SMOOTHING_DIVISOR = 8;
    private static final long UNKNOWN = -1;

    private final BytesInDoubt bytes = new BytesInDoubt();
    private long averageNanos = UNKNOWN;
    private int depth = 1;

    BytesInDoubt bytes() {
        return bytes;
    }

    /** Counts a write that was answered after this time. */
    void add(long nanos) {
        depth = Math.min(depth + 1, NetLimits.MAX_UNANSWERED);
        averageNanos = averageNanos == UNKNOWN ? nanos
                : averageNanos + (nanos - averageNanos) / SMOOTHING_DIVISOR;
    }

    boolean isFull(int unanswered, long unansweredBytes, long oldestAgeNanos) {
        return unanswered >= depth || bytes.isFull(unansweredBytes) || isOverdue(oldestAgeNanos);
    }

    /** No write is overdue before the first one has been answered. */
    boolean isOverdue(long ageNanos) {
        return averageNanos != UNKNOWN && ageNanos > 2 * averageNanos + SLACK_NANOS;
    }
}
