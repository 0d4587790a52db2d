package io.tidemark.deploy.node;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a heap that is so full that the node stops again and again for full collections. Each of them frees a little,
 * so the JVM throws no error, while the node misses its heartbeats. Used by one thread.
 */
final class CollectorOverhead {
    /** Collections of a heap that is less full have another reason, such as a heap dump or a growing heap. */
    static final double FULL_HEAP = 0.75;

    /** Several, since a process that is suspended during one seems to have collected for that long. */
    private static final int MIN_COLLECTIONS = 5;

    private static final Duration MIN_DURATION = Duration.ofSeconds(15);
    private static final int MAX_PAUSED_PERCENT = 25;

    /** The totals of the full collections since the JVM's start, at a time. */
    record Sample(long nanos, long collections, long pausedMs) {}

    private @Nullable Sample first;

    /** Forgets the samples, since the heap has room. */
    void reset() {
        first = null;
    }

    /** Takes a sample of a full heap, and returns what is wrong if the node should halt. */
    Optional<String> add(Sample now) {
        Sample since = first;
        if (since == null) {
            first = now;
            return Optional.empty();
        }
        Duration elapsed = Duration.ofNanos(now.nanos() - since.nanos());
        long collections = now.collections() - since.collections();
        if (collections < MIN_COLLECTIONS || elapsed.compareTo(MIN_DURATION) < 0)
            return Optional.empty();
        first = now;
        long percent = 100 * (now.pausedMs() - since.pausedMs()) / elapsed.toMillis();
        return percent <= MAX_PAUSED_PERCENT ? Optional.empty()
                : Optional.of("%d full collections stopped the node for %d %% of the last %d s"
                        .formatted(collections, percent, elapsed.toSeconds()));
    }
}
