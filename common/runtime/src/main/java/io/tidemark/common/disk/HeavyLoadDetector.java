package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import java.util.concurrent.atomic.AtomicReference;

/** Tells whether a disk has recently been written at a high rate. Safe on any thread, without a lock. */
public final class HeavyLoadDetector {
    /** A load is heavy if it writes this much within {@link #PERIOD_MS}: an eighth of a small cloud volume's rate. */
    static final long HEAVY_BYTES = 32L << 20;
    static final long PERIOD_MS = 2_000;

    /** A load stays heavy for this long, since a write that blocks on one replica also stops the load on the others. */
    static final long MEMORY_MS = 5_000;

    private record CountedPeriod(long endMs, long bytes) {}

    private final Clock clock;
    private final AtomicReference<CountedPeriod> period = new AtomicReference<>(
            new CountedPeriod(Long.MIN_VALUE, 0));
    private volatile long heavyUntilMs = Long.MIN_VALUE;

    public HeavyLoadDetector(Clock clock) {
        this.clock = clock;
    }

    public void written(long bytes) {
        long nowMs = clock.monotonicMs();
        CountedPeriod current = period
                .updateAndGet(last -> nowMs < last.endMs ? new CountedPeriod(last.endMs, last.bytes + bytes)
                        : new CountedPeriod(nowMs + PERIOD_MS, bytes));
        if (current.bytes >= HEAVY_BYTES)
            heavyUntilMs = nowMs + MEMORY_MS;
    }

    public boolean isHeavy() {
        return clock.monotonicMs() < heavyUntilMs;
    }
}
