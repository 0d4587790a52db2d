package io.tidemark.common.admin.redrive;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/** Makes records, and dead letters as Kafka 4.4 writes them. */
final class LetterFixture {
    static final TopicPartition LETTERS = new TopicPartition("dlq.pack", 0);
    static final TopicPartition ORDERS = new TopicPartition("orders", 1);
    static final long LETTER_TIME_MS = 5_000_000;

    private LetterFixture() {}

    static ConsumerRecord<byte[], byte[]> record(TopicPartition partition, long offset, long timestampMs,
            @Nullable String key, @Nullable String value, Map<String, String> headers) {
        RecordHeaders recordHeaders = new RecordHeaders();
        headers.forEach((name, text) -> recordHeaders.add(name, bytes(text)));
        return new ConsumerRecord<>(partition.topic(), partition.partition(), offset, timestampMs,
                TimestampType.CREATE_TIME, 0, 0, bytes(key), bytes(value), recordHeaders, Optional.empty());
    }

    static byte @Nullable [] bytes(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /** The headers of a dead letter of the group "pack" that came from {@link #ORDERS}. */
    static Map<String, String> headers(long offset, String reason) {
        return new TreeMap<>(Map.of("__dlq.errors.topic", "orders", "__dlq.errors.partition", "1",
                "__dlq.errors.offset", Long.toString(offset), "__dlq.errors.group", "pack",
                "__dlq.errors.delivery.count", "5", "__dlq.errors.message", reason));
    }

    /** A dead letter without a copy of its record. */
    static ConsumerRecord<byte[], byte[]> letter(long offset, long originOffset, String reason) {
        return record(LETTERS, offset, LETTER_TIME_MS, null, null, headers(originOffset, reason));
    }
}
