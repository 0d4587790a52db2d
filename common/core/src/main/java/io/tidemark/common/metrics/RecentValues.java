package io.tidemark.common.metrics;

import java.util.concurrent.TimeUnit;

/**
 * Keeps a value of some time ago, so that a metric can describe the last half minute to minute, however many clients
 * ask for it. Used by one thread.
 *
 * @param <T> an immutable value, such as the state of counters
 */
public final class RecentValues<T> {
    /** The minimum age of the earlier value, once there is one so old. */
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A value and its time, by the monotonic clock. */
    public record Timed<T>(long nanos, T value) {
        /** Returns the seconds from this value to a later time; never 0. */
        public double secondsUntil(long laterNanos) {
            return Math.max(1, laterNanos - nanos) / (double) TimeUnit.SECONDS.toNanos(1);
        }
    }

    private Timed<T> earlier;
    private Timed<T> next;

    /** @param first the value at the beginning */
    public RecentValues(long nowNanos, T first) {
        earlier = new Timed<>(nowNanos, first);
        next = earlier;
    }

    /** Records the current value, and returns the earlier one to compare it with. */
    public Timed<T> exchange(long nowNanos, T current) {
        if (nowNanos - next.nanos >= WINDOW_NANOS) {
            earlier = next;
            next = new Timed<>(nowNanos, current);
        }
        return earlier;
    }
}
