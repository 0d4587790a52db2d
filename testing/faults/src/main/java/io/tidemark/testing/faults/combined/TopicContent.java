package io.tidemark.testing.faults.combined;

import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.FaultWorkload;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * The committed records of a topic, as far as a copy must have them: all, or the newest of each key if the topic is
 * compacted.
 */
final class TopicContent {
    private static final Duration READS_WITHIN = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(500);

    /** What must be equal in a record and its copy. */
    private record Entry(int partition, long offset, long timestamp, int contentHash) {}

    private final boolean isCompacted;
    /** By partition, and by key or offset. */
    private final Map<List<Object>, Entry> entries = new HashMap<>();

    TopicContent(boolean isCompacted) {
        this.isCompacted = isCompacted;
    }

    /** Reads a topic that has no writers and no open transactions. */
    static TopicContent read(ClusterEndpoint cluster, String topic, boolean isCompacted) throws IOException {
        Map<String, Object> settings = cluster.clientSettings(ClusterUser.ADMIN);
        settings.putAll(Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest"));
        List<TopicPartition> partitions = IntStream.range(0, FaultWorkload.PARTITIONS)
                .mapToObj(each -> new TopicPartition(topic, each)).toList();
        TopicContent content = new TopicContent(isCompacted);
        long deadline = System.nanoTime() + READS_WITHIN.toNanos();
        try (Consumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (ends.entrySet().stream()
                    .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                if (System.nanoTime() > deadline)
                    throw new IOException(
                            "Failed to read " + topic + " to its end at " + cluster.bootstrapServers());
                consumer.poll(POLL).forEach(content::add);
            }
        }
        return content;
    }

    void add(ConsumerRecord<String, String> record) {
        entries.put(List.of(record.partition(), isCompacted ? record.key() : record.offset()),
                new Entry(record.partition(), record.offset(), record.timestamp(),
                        Objects.hash(record.key(), record.value(), record.headers())));
    }

    int size() {
        return entries.size();
    }

    /** Describes the first record that only this content or only its copy has. */
    Optional<String> differenceTo(TopicContent copy) {
        return firstMissingIn(copy).map(each -> "only the source has " + each)
                .or(() -> copy.firstMissingIn(this).map(each -> "only the copy has " + each));
    }

    private Optional<String> firstMissingIn(TopicContent other) {
        return entries.entrySet().stream()
                .filter(each -> !each.getValue().equals(other.entries.get(each.getKey())))
                .map(Map.Entry::getValue).min(Comparator.comparingLong(Entry::offset))
                .map(each -> "its record at offset " + each.offset() + " of partition " + each.partition());
    }
}
