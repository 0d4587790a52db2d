package io.tidemark.broker.net.usage;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** The counters of one user, which its connections on all shards share. Only the thread of the metrics reads them. */
final class UserUsage {
    /** @param throttledMs the time in which at least one of the user's clients was delayed */
    record Totals(long producedBytes, long consumedBytes, long throttledMs) {}

    private final LongAdder producedBytes = new LongAdder();
    private final LongAdder consumedBytes = new LongAdder();
    /** The length of all delays without their overlaps, including the part that is still to come. */
    private final AtomicLong delaysMs = new AtomicLong();
    private final AtomicLong delayedUntilMs = new AtomicLong(Long.MIN_VALUE);
    private volatile BooleanSupplier isDelayLifted = () -> false;
    private volatile boolean isRemoved;

    private Totals lastRead = new Totals(0, 0, 0);
    private long changedMs;

    UserUsage(long nowMs) {
        changedMs = nowMs;
    }

    void onProduced(long bytes) {
        producedBytes.add(bytes);
    }

    void onConsumed(long bytes) {
        consumedBytes.add(bytes);
    }

    /** A delay counts even if its connection closes: the HTTP routes close theirs, and hold the user back themselves. */
    void onDelayed(long delayMs, BooleanSupplier isLifted, long nowMs) {
        long untilMs = nowMs + delayMs;
        long beforeMs = delayedUntilMs.getAndAccumulate(untilMs, Math::max);
        if (untilMs > beforeMs) {
            isDelayLifted = isLifted;
            delaysMs.addAndGet(untilMs - Math.max(beforeMs, nowMs));
        }
    }

    Totals read(long nowMs) {
        // A shard may be between the two steps of onDelayed, and a counter must never fall.
        Totals totals = new Totals(producedBytes.sum(), consumedBytes.sum(),
                Math.max(lastRead.throttledMs(), elapsedDelaysMs(nowMs)));
        if (!totals.equals(lastRead))
            changedMs = nowMs;
        lastRead = totals;
        return totals;
    }

    /** Also drops the rest of a delay whose quota was raised. */
    private long elapsedDelaysMs(long nowMs) {
        long allMs = delaysMs.get();
        long untilMs = delayedUntilMs.get();
        long aheadMs = Math.max(untilMs, nowMs) - nowMs;
        if (aheadMs > 0 && isDelayLifted.getAsBoolean() && delayedUntilMs.compareAndSet(untilMs, nowMs))
            delaysMs.addAndGet(-aheadMs);
        return allMs - aheadMs;
    }

    /** Returns for how long each {@link #read} has had the same result. */
    long idleMs(long nowMs) {
        return nowMs - changedMs;
    }

    /** Makes the user's connections look it up again. */
    void markAsRemoved() {
        isRemoved = true;
    }

    boolean isRemoved() {
        return isRemoved;
    }
}
