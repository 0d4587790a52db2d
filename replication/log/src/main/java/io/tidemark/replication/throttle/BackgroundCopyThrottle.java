package io.tidemark.replication.throttle;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits how many background copies run at once on a node, and how many bytes per second they copy. One instance
 * limits the moves between log directories ({@code replica.alter.log.dirs.io.max.bytes.per.second}, KIP-113), another
 * one the compactions, and a third one the scrubs. A token bucket that holds one second's bytes; a chunk may be copied
 * while the bucket is not empty, and may leave it negative. Safe on any thread.
 */
public final class BackgroundCopyThrottle {
    /** The longest wait before a copy checks again, in milliseconds, since the rate may change. */
    static final long MAX_WAIT_MS = 1_000;

    private static final double NANOS_PER_SECOND = 1e9;
    private static final double MS_PER_SECOND = 1e3;

    /** The content of the bucket at a time of the monotonic clock. */
    private record Bucket(double bytes, long nanos) {}

    private final IntSupplier maxMoves;
    private final LongSupplier bytesPerSecond;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicReference<Bucket> bucket;

    /**
     * Creates the limits with no copy running.
     *
     * @param maxMoves how many may run at once, at least 1
     * @param bytesPerSecond the current rate; 0 stops all copies
     */
    public BackgroundCopyThrottle(int maxMoves, LongSupplier bytesPerSecond, long nowNanos) {
        this(() -> maxMoves, bytesPerSecond, nowNanos);
    }

    /** Creates the limits with a maximum number that may change. */
    public BackgroundCopyThrottle(IntSupplier maxMoves, LongSupplier bytesPerSecond, long nowNanos) {
        this.maxMoves = maxMoves;
        this.bytesPerSecond = bytesPerSecond;
        bucket = new AtomicReference<>(new Bucket(0, nowNanos));
    }

    /** Reserves a slot for one more copy, if one is free; the caller must release it with {@link #release}. */
    public boolean tryAcquire() {
        if (running.incrementAndGet() <= maxMoves.getAsInt())
            return true;
        running.decrementAndGet();
        return false;
    }

    public void release() {
        running.decrementAndGet();
    }

    /** Returns whether the rate is 0, so that nothing is copied. */
    public boolean isSuspended() {
        return bytesPerSecond.getAsLong() == 0;
    }

    /** Returns how many milliseconds to wait before the next chunk is copied; 0 if it may be copied now. */
    public long waitMs(long nowNanos) {
        long rate = bytesPerSecond.getAsLong();
        if (rate == Long.MAX_VALUE)
            return 0;
        double bytes = bucket.updateAndGet(was -> refilled(was, rate, nowNanos)).bytes();
        if (bytes > 0)
            return 0;
        if (rate == 0)
            return MAX_WAIT_MS;
        return Math.clamp((long) Math.ceil(-bytes / (double) rate * MS_PER_SECOND), 1, MAX_WAIT_MS);
    }

    private static Bucket refilled(Bucket was, long rate, long nowNanos) {
        double more = Math.max(0, nowNanos - was.nanos()) / NANOS_PER_SECOND * (double) rate;
        return new Bucket(Math.min((double) rate, was.bytes() + more), Math.max(was.nanos(), nowNanos));
    }

    /** Takes the bytes of a chunk that is being copied from the bucket. */
    public void copied(int bytes) {
        if (bytesPerSecond.getAsLong() != Long.MAX_VALUE)
            bucket.updateAndGet(was -> new Bucket(was.bytes() - bytes, was.nanos()));
    }
}
