package io.tidemark.broker.replica;

import io.tidemark.common.port.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The logs that I/O threads have yet to open or create, at most one for each replica. Their partitions write nothing
 * that could show a stall. Safe on any thread.
 */
public final class PendingOpenings {
    private final Clock clock;
    private final Set<TopicPartition> partitions = ConcurrentHashMap.newKeySet();
    private volatile long progressMs;

    public PendingOpenings(Clock clock) {
        this.clock = clock;
    }

    public void begin(TopicPartition partition) {
        if (partitions.isEmpty())
            progressMs = clock.monotonicMs();
        partitions.add(partition);
    }

    public void end(TopicPartition partition) {
        progressMs = clock.monotonicMs();
        partitions.remove(partition);
    }

    /** Returns for how long logs have waited while none was opened; 0 if none waits. */
    public long stalledMs() {
        return partitions.isEmpty() ? 0 : Math.max(0, clock.monotonicMs() - progressMs);
    }

    public Stream<TopicPartition> partitions() {
        return partitions.stream();
    }
}
