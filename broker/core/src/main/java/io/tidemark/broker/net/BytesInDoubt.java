package io.tidemark.broker.net;

import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes of a connection's unanswered writes, which its client would store again if the connection broke. The
 * limit is what the connection has recently got replicated in {@link #SPAN_MS} and a few round trips to the followers.
 * That fills a long link, and more would only queue on one that is full. Owned by the connection's shard.
 */
final class BytesInDoubt {
    static final int SPAN_MS = 100;
    /** A write can take two round trips, and the limit must have room for a second one to grow. */
    static final int SPAN_ROUND_TRIPS = 4;
    /** The smallest limit, so that a writer of small batches keeps up however long replication takes. */
    static final int MIN_BYTES = 64 << 10;
    /** The largest limit. Clients put that much into one request by default, and Kafka has one request in doubt. */
    static final int MAX_BYTES = 1 << 20;
    /** A shorter wait for a limit that may still grow is no sign of overload. */
    static final int MIN_REPORTED_MS = 20;
    /** The limit moves by this fraction of the way to each sample. */
    private static final int SMOOTHING_DIVISOR = 8;
    private static final long NOT_HELD = Long.MIN_VALUE;

    private long limitBytes = MIN_BYTES;

    /** The length of the request that is arriving; not positive while it is unknown. */
    private int nextBytes;

    /** When that request was found not to fit. */
    private long heldSinceNanos = NOT_HELD;
    private boolean isHeldAtMax;
    private long heldMs;

    /** Counts a write that was answered after this time, with its own bytes and those that were unanswered before it. */
    void add(long bytes, long nanos, int roundTripMs) {
        double spanNanos = (double) TimeUnit.MILLISECONDS
                .toNanos(SPAN_MS + (long) SPAN_ROUND_TRIPS * roundTripMs);
        long sample = Math.clamp((long) (bytes * spanNanos / Math.max(nanos, 1)), MIN_BYTES, MAX_BYTES);
        limitBytes += (sample - limitBytes) / SMOOTHING_DIVISOR;
    }

    /** Notes the length of the next request, before the rest of it is read. */
    void announce(int bytes, long unansweredBytes, long nowNanos) {
        nextBytes = bytes;
        if (heldSinceNanos == NOT_HELD && isFull(unansweredBytes)) {
            heldSinceNanos = nowNanos;
            isHeldAtMax = unansweredBytes + bytes > MAX_BYTES;
        }
    }

    /** Returns whether the announced request must wait. One of any size fits if it is the only one. */
    boolean isFull(long unansweredBytes) {
        return unansweredBytes > 0 && nextBytes > 0 && unansweredBytes + nextBytes > limitBytes;
    }

    /** Notes that the announced request has arrived. */
    void received(long nowNanos) {
        heldMs = heldSinceNanos == NOT_HELD ? 0
                : reportedMs(TimeUnit.NANOSECONDS.toMillis(nowNanos - heldSinceNanos));
        heldSinceNanos = NOT_HELD;
        nextBytes = 0;
    }

    private long reportedMs(long waitedMs) {
        return isHeldAtMax || waitedMs >= MIN_REPORTED_MS ? Math.max(waitedMs, 1) : 0;
    }

    /** Returns how long the newest request was held back, or 0 if that is no sign of overload. */
    long heldMs() {
        return heldMs;
    }
}
