package io.tidemark.broker.latency;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.IoSupplier;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Measures one kind of operation in one directory, including those that have not returned yet. Safe on any thread,
 * without locks.
 */
final class OperationMeter {
    /** Further operations at the same time are measured only when they end. */
    static final int MAX_PENDING = 64;

    /** A disk is slow after this many slow operations, until there has been none for {@link #RECOVERY_MS}. */
    static final int MIN_SLOW_OPERATIONS = 3;
    static final long RECOVERY_MS = 30_000;

    /** Each slot has a cache line of its own, so that shards do not contend. */
    private static final int SLOT_STRIDE = 8;
    private static final int NO_SLOT = -1;
    private static final long FREE = 0;

    /** The slow operations since the last recovery. */
    private record SlowStreak(long count, long totalNanos, long lastEndNanos) {
        boolean isOver(long nowNanos) {
            return nowNanos - lastEndNanos >= TimeUnit.MILLISECONDS.toNanos(RECOVERY_MS);
        }

        SlowStreak plus(long nanos, long endNanos) {
            return isOver(endNanos) ? new SlowStreak(1, nanos, endNanos)
                    : new SlowStreak(count + 1, totalNanos + nanos, endNanos);
        }
    }

    private final Clock clock;
    private final LatencyLimits limits;
    private final long originNanos;
    private final AtomicLongArray pendingSince = new AtomicLongArray(MAX_PENDING * SLOT_STRIDE);
    private final LongAdder count = new LongAdder();
    private final LongAdder totalNanos = new LongAdder();
    private final AtomicReference<SlowStreak> streak = new AtomicReference<>(new SlowStreak(0, 0, 0));

    OperationMeter(Clock clock, LatencyLimits limits) {
        this.clock = clock;
        this.limits = limits;
        originNanos = clock.monotonicNanos() - 1;
    }

    /** Always positive, so that it differs from {@link #FREE}. */
    private long nowNanos() {
        return clock.monotonicNanos() - originNanos;
    }

    <T extends @Nullable Object> T call(IoSupplier<T> operation) throws IOException {
        long beginNanos = nowNanos();
        int slot = claimSlot(beginNanos);
        try {
            return operation.run();
        } finally {
            end(slot, beginNanos);
        }
    }

    void run(IoAction operation) throws IOException {
        long beginNanos = nowNanos();
        int slot = claimSlot(beginNanos);
        try {
            operation.run();
        } finally {
            end(slot, beginNanos);
        }
    }

    private int claimSlot(long beginNanos) {
        long preferred = Thread.currentThread().threadId();
        for (int i = 0; i < MAX_PENDING; i++) {
            int slot = Math.floorMod(preferred + i, MAX_PENDING) * SLOT_STRIDE;
            if (pendingSince.compareAndSet(slot, FREE, beginNanos))
                return slot;
        }
        return NO_SLOT;
    }

    private void end(int slot, long beginNanos) {
        if (slot != NO_SLOT)
            pendingSince.setRelease(slot, FREE);
        long endNanos = nowNanos();
        long nanos = endNanos - beginNanos;
        count.increment();
        totalNanos.add(nanos);
        if (nanos >= TimeUnit.MILLISECONDS.toNanos(limits.slowMs()))
            streak.updateAndGet(before -> before.plus(nanos, endNanos));
    }

    long count() {
        return count.sum();
    }

    long totalNanos() {
        return totalNanos.sum();
    }

    /** Returns the age of the oldest operation that has not returned; 0 if there is none. */
    long pendingMs() {
        long nowNanos = nowNanos();
        long oldestNanos = nowNanos;
        for (int slot = 0; slot < pendingSince.length(); slot += SLOT_STRIDE) {
            long beginNanos = pendingSince.get(slot);
            if (beginNanos != FREE)
                oldestNanos = Math.min(oldestNanos, beginNanos);
        }
        return TimeUnit.NANOSECONDS.toMillis(nowNanos - oldestNanos);
    }

    /** Returns {@link #pendingMs} while the disk is stalled. */
    OptionalLong stalledMs() {
        long pendingMs = pendingMs();
        return pendingMs >= limits.stalledMs() ? OptionalLong.of(pendingMs) : OptionalLong.empty();
    }

    /** Returns the mean duration of the slow operations while the disk is slow. */
    OptionalLong slowMs() {
        SlowStreak recent = streak.get();
        return recent.count < MIN_SLOW_OPERATIONS || recent.isOver(nowNanos()) ? OptionalLong.empty()
                : OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(recent.totalNanos / recent.count));
    }
}
