package io.tidemark.broker.net;

import java.util.concurrent.TimeUnit;

/**
 * Limits the unanswered bytes of a connection whose client would store its writes again if the connection broke or they
 * timed out. Owned by the connection's shard.
 */
final class BytesInDoubt {
    /** Clients put that much into one request by default, and Kafka has one request in doubt. */
    static final int MAX_BYTES = 1 << 20;
    private static final long NOT_HELD = Long.MIN_VALUE;

    /** The length of the request that is arriving; not positive while it is unknown. */
    private int nextBytes;
    /** When that request was found not to fit. */
    private long heldSinceNanos = NOT_HELD;
    private long heldMs;

    /** Notes the length of the next request, before the rest of it is read. */
    void announce(int bytes, long unansweredBytes, long nowNanos) {
        nextBytes = bytes;
        if (heldSinceNanos == NOT_HELD && isFull(unansweredBytes))
            heldSinceNanos = nowNanos;
    }

    /** Returns whether the announced request must wait. One of any size fits if it is the only one. */
    boolean isFull(long unansweredBytes) {
        return unansweredBytes > 0 && nextBytes > 0 && unansweredBytes + nextBytes > MAX_BYTES;
    }

    /** Notes that the announced request has arrived. */
    void received(long nowNanos) {
        heldMs = heldSinceNanos == NOT_HELD ? 0
                : Math.max(1, TimeUnit.NANOSECONDS.toMillis(nowNanos - heldSinceNanos));
        heldSinceNanos = NOT_HELD;
        nextBytes = 0;
    }

    /** Returns how long the newest request was held back. */
    long heldMs() {
        return heldMs;
    }
}
