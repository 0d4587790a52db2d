package io.tidemark.testing.bench.tier;

import io.tidemark.testing.bench.host.LowestPriority;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A process that writes a partition, or reads it from its beginning and compares each byte; it prints the megabytes per
 * second. Its arguments are {@code write}, {@code read} or {@code read-idle} (at the lowest priority), the servers, the
 * topic, and the number of records.
 */
final class BulkClient {
    static final int RECORD_BYTES = 10_000;
    private static final long PATIENCE_NANOS = Duration.ofMinutes(15).toNanos();

    private BulkClient() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("read-idle"))
            LowestPriority.set();
        byte[] value = new byte[RECORD_BYTES];
        new Random(1).nextBytes(value);
        TopicPartition partition = new TopicPartition(arguments[2], 0);
        int records = Integer.parseInt(arguments[3]);
        long nanos = arguments[0].equals("write") ? write(arguments[1], partition, records, value)
                : read(arguments[1], partition, records, value);
        System.out.println(1e3 * records * RECORD_BYTES / (double) nanos);
    }

    private static long write(String servers, TopicPartition partition, int records, byte[] value)
            throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "batch.size", 500_000), new ByteArraySerializer(),
                new ByteArraySerializer())) {
            long begin = System.nanoTime();
            for (int i = 0; i < records; i++) {
                Future<RecordMetadata> sent = producer.send(
                        new ProducerRecord<>(partition.topic(), ByteBuffer.wrap(value).putInt(i).array()));
                if (i == records - 1 && sent.get().offset() != i)
                    throw new AssertionError("not all records were written");
            }
            return System.nanoTime() - begin;
        }
    }

    private static long read(String servers, TopicPartition partition, int records, byte[] value) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            long begin = System.nanoTime();
            for (int next = 0; next < records;) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofMillis(200))) {
                    if (each.offset() != next
                            || !Arrays.equals(each.value(), ByteBuffer.wrap(value).putInt(next).array()))
                        throw new AssertionError("record " + next + " was expected, not " + each.offset());
                    next++;
                }
                if (System.nanoTime() - begin > PATIENCE_NANOS)
                    throw new AssertionError("only " + next + " records were read");
            }
            return System.nanoTime() - begin;
        }
    }
}
