package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads whole topics, without a group and without aborted records. */
final class TopicContents {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    record Row(int partition, long offset, long timestamp, String key, String value) {
        static Row of(ConsumerRecord<String, String> read) {
            return new Row(read.partition(), read.offset(), read.timestamp(), read.key(), read.value());
        }
    }

    private TopicContents() {}

    /** Reads from the beginning to the end, and on until the records meet a condition. */
    static List<Row> read(Map<String, Object> client, String topic, Predicate<List<Row>> isComplete) {
        try (KafkaConsumer<String, String> consumer = consumer(client, Map.of())) {
            consumer.assign(consumer.partitionsFor(topic, PATIENCE).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList());
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.assignment(), PATIENCE);
            return poll(consumer, rows -> isComplete.test(rows) && ends.entrySet().stream()
                    .allMatch(end -> consumer.position(end.getKey(), PATIENCE) >= end.getValue()));
        }
    }

    static List<Row> poll(KafkaConsumer<String, String> consumer, Predicate<List<Row>> isComplete) {
        List<Row> rows = new ArrayList<>();
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!isComplete.test(rows)) {
            assertThat(System.nanoTime()).as("more than %d records of %s", rows.size(), consumer.assignment())
                    .isLessThan(deadline);
            consumer.poll(Duration.ofMillis(100)).forEach(each -> rows.add(Row.of(each)));
        }
        return rows;
    }

    static KafkaConsumer<String, String> consumer(Map<String, Object> client, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(client);
        settings.putAll(Map.of("auto.offset.reset", "earliest", "isolation.level", "read_committed",
                "enable.auto.commit", false, "fetch.max.wait.ms", 100, "default.api.timeout.ms",
                (int) PATIENCE.toMillis()));
        settings.putAll(more);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    static Map<String, String> lastValues(Collection<Row> rows) {
        return rows.stream().collect(Collectors.toMap(Row::key, Row::value, (_, later) -> later));
    }
}
