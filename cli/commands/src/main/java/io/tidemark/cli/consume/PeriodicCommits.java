package io.tidemark.cli.consume;

import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;

/**
 * Commits the offsets of a group after their records were printed: periodically while it reads, and always before a
 * partition is assigned to another member. Owned by the thread that polls.
 */
final class PeriodicCommits implements ConsumerRebalanceListener {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int ATTEMPTS = 5;

    private final Consumer<byte[], byte[]> consumer;
    private final BooleanSupplier isTopicDeleted;
    private final Clock clock;
    private final Map<TopicPartition, OffsetAndMetadata> pending = new HashMap<>();
    private long lastNanos;

    PeriodicCommits(Consumer<byte[], byte[]> consumer, BooleanSupplier isTopicDeleted, Clock clock) {
        this.consumer = consumer;
        this.isTopicDeleted = isTopicDeleted;
        this.clock = clock;
        this.lastNanos = clock.monotonicNanos();
    }

    /** Adds the offsets of records that were printed and flushed, and commits if the last commit is old enough. */
    void printed(Map<TopicPartition, OffsetAndMetadata> next) {
        pending.putAll(next);
        if (pending.isEmpty() || clock.monotonicNanos() - lastNanos < INTERVAL.toNanos())
            return;
        // A failure does not matter, since pending offsets are committed again at the end.
        consumer.commitAsync(Map.copyOf(pending), null);
        lastNanos = clock.monotonicNanos();
    }

    /** Commits all pending offsets, and waits for the response. */
    void finish() {
        for (int attempt = 1; !pending.isEmpty(); attempt++) {
            try {
                commit();
            } catch (RebalanceInProgressException e) {
                if (attempt == ATTEMPTS)
                    throw e;
                // The coordinator rejects offsets until this member has rejoined the group, which happens in poll.
                consumer.pause(consumer.assignment());
                consumer.poll(INTERVAL);
            }
        }
    }

    private void commit() {
        if (!pending.isEmpty() && !isTopicDeleted.getAsBoolean())
            consumer.commitSync(Map.copyOf(pending));
        pending.clear();
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        commit();
    }

    /** Drops the offsets, since other members own the partitions already. */
    @Override
    public void onPartitionsLost(Collection<TopicPartition> partitions) {
        pending.keySet().removeAll(partitions);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
}
