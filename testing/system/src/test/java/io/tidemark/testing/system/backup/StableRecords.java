package io.tidemark.testing.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads topics as a {@code read_committed} consumer. */
final class StableRecords {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private StableRecords() {}

    /** Returns all records up to the high watermarks, by partition and offset. */
    static List<ConsumerRecord<String, String>> of(String servers, String topic) {
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", servers,
                "isolation.level", "read_committed",
                "auto.offset.reset", "earliest", "allow.auto.create.topics", false, "fetch.max.wait.ms", 20),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(consumer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList());
            Map<TopicPartition, Long> ends = highWatermarks(servers, consumer.assignment());
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (ends.entrySet().stream()
                    .anyMatch(each -> consumer.position(each.getKey()) < each.getValue())) {
                assertThat(System.nanoTime()).as("reading %s", topic).isLessThan(deadline);
                consumer.poll(Duration.ofMillis(20)).forEach(records::add);
            }
            records.sort(Comparator.comparingInt(ConsumerRecord::partition));
            return records;
        }
    }

    /** The last stable offsets would hide records until a restored leader has aborted the open transactions. */
    private static Map<TopicPartition, Long> highWatermarks(String servers, Set<TopicPartition> partitions) {
        try (var consumer = new KafkaConsumer<>(Map.<String, Object>of("bootstrap.servers", servers),
                new StringDeserializer(), new StringDeserializer())) {
            return consumer.endOffsets(partitions);
        }
    }

    /** Returns a line for each record, with all that a restore must keep. */
    static List<String> lines(String servers, String topic) {
        return of(servers, topic).stream()
                .map(each -> "%d@%d %d %s=%d %s".formatted(each.partition(), each.offset(), each.timestamp(),
                        each.key(), Objects.hashCode(each.value()),
                        Arrays.toString(each.headers().toArray())))
                .toList();
    }

    static Map<String, Long> lastValues(String servers, String topic) {
        return of(servers, topic).stream().collect(Collectors.toMap(ConsumerRecord::key,
                each -> Long.parseLong(each.value()), (_, later) -> later));
    }
}
