package io.tidemark.cli.verify.workload;

import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many records a client sends or reads in a second. A client that was blocked does not catch up. Owned by
 * one thread.
 */
final class Pacing {
    private final double nanosPerRecord;
    private final Clock clock;
    private long nextNanos;

    Pacing(double recordsPerSecond, Clock clock) {
        this.nanosPerRecord = TimeUnit.SECONDS.toNanos(1) / recordsPerSecond;
        this.clock = clock;
        this.nextNanos = clock.monotonicNanos();
    }

    /** Returns how long to wait before the next records, which are {@code records} many. */
    Duration reserve(int records) {
        long now = clock.monotonicNanos();
        long wait = Math.max(0, nextNanos - now);
        nextNanos = now + wait + (long) (records * nanosPerRecord);
        return Duration.ofNanos(wait);
    }
}
