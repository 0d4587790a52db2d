package io.tidemark.broker.net.admission;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the rate of new connections. Safe on any thread. */
final class ConnectionRate {
    /** The burst that is allowed after an idle time: the connections of this period. */
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The time of the last connection if they were all evenly spaced; a monotonic time. */
    private final AtomicLong lastAt;

    ConnectionRate(long nowNanos) {
        lastAt = new AtomicLong(nowNanos);
    }

    /**
     * Records a new connection.
     *
     * @return how long to stop accepting, in nanoseconds; 0 within the limit
     */
    long pauseNanos(int perSecond, long nowNanos) {
        if (perSecond == Integer.MAX_VALUE)
            return 0;
        long interval = TimeUnit.SECONDS.toNanos(1) / Math.max(1, perSecond);
        long due = lastAt.updateAndGet(last -> (last - nowNanos > 0 ? last : nowNanos) + interval);
        return Math.max(0, due - nowNanos - BURST_NANOS);
    }
}
