package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads ranges of logs to their ends. Throws the exceptions of Kafka's consumer.
 *
 * @param patienceMs how long it waits if the consumer makes no progress
 */
record RangeReader(Consumer<byte[], byte[]> consumer, Clock clock, int patienceMs) {
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

    /** Returns the settings of a consumer for this class. */
    static Map<String, Object> settings(IsolationLevel isolation, String offsetReset) {
        return Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation.toString(),
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, offsetReset,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false, ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
                8 << 20,
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, (int) POLL_TIMEOUT.toMillis());
    }

    /** Returns whether all records of the ranges pass a test. It stops at the first that does not. */
    boolean allMatch(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends,
            Predicate<ConsumerRecord<byte[], byte[]>> test) throws CommandException {
        Map<TopicPartition, Long> unread = new HashMap<>(starts);
        ToLongFunction<TopicPartition> end = each -> Objects.requireNonNull(ends.get(each));
        long progressMs = clock.monotonicMs();
        while (true) {
            unread.entrySet().removeIf(each -> each.getValue() >= end.applyAsLong(each.getKey()));
            if (unread.isEmpty())
                return true;
            if (clock.monotonicMs() - progressMs > patienceMs)
                throw stalled(unread.entrySet().iterator().next());
            moveTo(unread);
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
            for (Map.Entry<TopicPartition, Long> each : unread.entrySet()) {
                long endOffset = end.applyAsLong(each.getKey());
                if (!records.records(each.getKey()).stream().filter(record -> record.offset() < endOffset)
                        .allMatch(test))
                    return false;
                long position = consumer.position(each.getKey());
                if (each.setValue(position) < position)
                    progressMs = clock.monotonicMs();
            }
        }
    }

    void forEach(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends,
            java.util.function.Consumer<ConsumerRecord<byte[], byte[]>> action) throws CommandException {
        allMatch(starts, ends, record -> {
            action.accept(record);
            return true;
        });
    }

    /** Seeks only where it must, since that discards what the consumer has fetched ahead. */
    private void moveTo(Map<TopicPartition, Long> positions) {
        Set<TopicPartition> assigned = consumer.assignment();
        if (!assigned.equals(positions.keySet()))
            consumer.assign(List.copyOf(positions.keySet()));
        positions.forEach((partition, offset) -> {
            if (!assigned.contains(partition) || consumer.position(partition) != offset)
                consumer.seek(partition, offset);
        });
    }

    private static CommandException stalled(Map.Entry<TopicPartition, Long> position) {
        return new CommandException(
                ("Failed to read %s at offset %d: it has no leader, or a transaction is open there;"
                        + " see 'tidemark cluster status' and 'tidemark transactions list'")
                        .formatted(position.getKey(), position.getValue()));
    }
}
