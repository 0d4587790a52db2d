package io.tidemark.broker.coordinator;

import io.tidemark.common.port.Clock;
import java.util.concurrent.TimeUnit;

/**
 * Limits the long jobs of all coordinators on a shard to half of its time. Their timers tend to expire together, and
 * dozens of slices in a row would delay the requests of clients. Owned by the shard.
 */
final class SlicePacer {
    private final Clock clock;
    private long pausedUntilNanos;

    SlicePacer(Clock clock) {
        this.clock = clock;
        pausedUntilNanos = clock.monotonicNanos();
    }

    /** Returns how long the next slice must wait; 0 if it may run. */
    long remainingPauseMs() {
        return Math.ceilDiv(Math.max(0, pausedUntilNanos - clock.monotonicNanos()),
                TimeUnit.MILLISECONDS.toNanos(1));
    }

    /** Runs a slice, and begins a pause that is as long as the slice took. */
    void run(Runnable slice) {
        long beginNanos = clock.monotonicNanos();
        slice.run();
        long endNanos = clock.monotonicNanos();
        pausedUntilNanos = endNanos + (endNanos - beginNanos);
    }
}
