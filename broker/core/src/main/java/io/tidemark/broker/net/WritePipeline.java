package io.tidemark.broker.net;

import java.util.concurrent.TimeUnit;

/**
 * Limits the unanswered writes of a connection whose client would store them again after a failure. A new connection
 * begins with one, since the failure that ended its predecessor may last, and each response allows one more. A write
 * that takes much longer than usual shows that replication has stalled, and allows none. A heavy writer is limited by
 * {@link #MAX_BYTES} instead. Owned by the connection's shard.
 */
final class WritePipeline {
    /**
     * The most that several unanswered requests may have together. Clients put that much into one request by default, so
     * a broken connection repeats no more than it can with Kafka, which handles one request at a time.
     */
    static final int MAX_BYTES = 1 << 20;
    /** A write is overdue after twice the usual time and this one. */
    static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** The average moves by this fraction of the way to each sample, as TCP's round-trip time does. */
    private static final int SMOOTHING_DIVISOR = 8;
    private static final long UNKNOWN = -1;
    private static final long NOT_HELD = Long.MIN_VALUE;

    private long averageNanos = UNKNOWN;
    private int depth = 1;

    /** The length of the request that is arriving; not positive while it is unknown. */
    private int nextBytes;

    /** When that request was found not to fit. */
    private long heldSinceNanos = NOT_HELD;
    private long heldMs;

    /** Notes the length of the next request, before the rest of it is read. */
    void announce(int bytes, long unansweredBytes, long nowNanos) {
        nextBytes = bytes;
        if (heldSinceNanos == NOT_HELD && exceedsBytes(unansweredBytes))
            heldSinceNanos = nowNanos;
    }

    /** Notes that the announced request has arrived. */
    void received(long nowNanos) {
        heldMs = heldSinceNanos == NOT_HELD ? 0
                : Math.max(1, TimeUnit.NANOSECONDS.toMillis(nowNanos - heldSinceNanos));
        heldSinceNanos = NOT_HELD;
        nextBytes = 0;
    }

    /** Returns how long {@link #MAX_BYTES} has held back the newest request; 0 only if it has not. */
    long heldMs() {
        return heldMs;
    }

    /** Counts a write that was answered after this time. */
    void add(long nanos) {
        depth = Math.min(depth + 1, NetLimits.MAX_UNANSWERED);
        averageNanos = averageNanos == UNKNOWN ? nanos
                : averageNanos + (nanos - averageNanos) / SMOOTHING_DIVISOR;
    }

    boolean isFull(int unanswered, long unansweredBytes, long oldestAgeNanos) {
        return unanswered >= depth || exceedsBytes(unansweredBytes) || isOverdue(oldestAgeNanos);
    }

    /** A request of any size fits if it is the only one. */
    private boolean exceedsBytes(long unansweredBytes) {
        return unansweredBytes > 0 && nextBytes > 0 && unansweredBytes + nextBytes > MAX_BYTES;
    }

    /** No write is overdue before the first one has been answered. */
    boolean isOverdue(long ageNanos) {
        return averageNanos != UNKNOWN && ageNanos > 2 * averageNanos + SLACK_NANOS;
    }
}
