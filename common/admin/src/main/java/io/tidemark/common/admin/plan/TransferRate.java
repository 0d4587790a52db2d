package io.tidemark.common.admin.plan;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The rate of a growing number of bytes over the last half minute. */
final class TransferRate {
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Sample(long nanos, long bytes) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    /** Adds a measurement. Numbers that fall, since a replica was deleted, count as no progress. */
    void add(long nanos, long bytes) {
        samples.addLast(new Sample(nanos, bytes));
        while (samples.size() > 2 && nanos - samples.getFirst().nanos() > WINDOW_NANOS)
            samples.removeFirst();
    }

    /** Bytes per second; 0 before the second measurement. */
    long perSecond() {
        if (samples.size() < 2)
            return 0;
        long nanos = samples.getLast().nanos() - samples.getFirst().nanos();
        long bytes = samples.getLast().bytes() - samples.getFirst().bytes();
        return nanos <= 0 || bytes <= 0 ? 0 : Math.round(bytes * 1e9 / nanos);
    }

    /** How long a number of bytes takes at this rate; empty if nothing moves. */
    Optional<Duration> timeFor(long bytes) {
        long rate = perSecond();
        return rate == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds((bytes + rate - 1) / rate));
    }
}
