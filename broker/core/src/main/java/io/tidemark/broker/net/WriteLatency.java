package io.tidemark.broker.net;

import java.util.concurrent.TimeUnit;

/**
 * How long the writes of one connection usually take. A write that takes much longer shows that replication has
 * stalled, so that further writes would probably fail after their append. Owned by the connection's shard.
 */
final class WriteLatency {
    /** A write is overdue after twice the usual time and this one. */
    static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The average moves by this fraction of the way to each sample, as TCP's round-trip time does. */
    private static final int SMOOTHING_DIVISOR = 8;
    private static final long UNKNOWN = -1;

    private long averageNanos = UNKNOWN;

    void add(long nanos) {
        averageNanos = averageNanos == UNKNOWN ? nanos
                : averageNanos + (nanos - averageNanos) / SMOOTHING_DIVISOR;
    }

    /** No write is overdue before the first one has been answered. */
    boolean isOverdue(long ageNanos) {
        return averageNanos != UNKNOWN && ageNanos > 2 * averageNanos + SLACK_NANOS;
    }
}
