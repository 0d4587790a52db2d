package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.port.Clock;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the uploads of failed attempts may be discarded again. They may have records that no point needs any
 * more, but a store that is simply too small must not be filled again and again. Used by the jobs of one queue.
 */
final class DiscardPace {
    static final long INTERVAL_MS = 3_600_000;

    private record Discard(PointName point, Set<Uuid> topics, long atMs) {}

    private final Clock clock;
    private @Nullable Discard last;

    DiscardPace(Clock clock) {
        this.clock = clock;
    }

    /**
     * The metadata shows that a topic is gone, but not that its records are, so time counts too.
     *
     * @param topics those that the point would have now
     */
    boolean isDue(PointName unfinished, Set<Uuid> topics) {
        return last == null || !last.point().equals(unfinished) || !topics.containsAll(last.topics())
                || clock.monotonicMs() - last.atMs() >= INTERVAL_MS;
    }

    void onDiscarded(PointName unfinished, Set<Uuid> topics) {
        last = new Discard(unfinished, topics, clock.monotonicMs());
    }

    /** Allows one more, since an operator who asks for a point may just have deleted records. */
    void onRequest() {
        last = null;
    }
}
