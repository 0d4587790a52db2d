package io.tidemark.testing.system.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.TieredCluster;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes and reads records of 10,000 bytes that follow from their numbers, with Kafka's clients.
 *
 * @param keys the number of different keys
 */
record NumberedRecords(TopicPartition partition, int keys) {
    private static final int RECORD_BYTES = 10_000;
    private static final int PATIENCE_S = 180;

    /** A record that was read. */
    record Numbered(long offset, long timestampMs, int number) {}

    private static byte[] value(int number) {
        byte[] value = new byte[RECORD_BYTES];
        Arrays.fill(value, (byte) number);
        return ByteBuffer.wrap(value).putInt(number).array();
    }

    private ProducerRecord<byte[], byte[]> record(int number) {
        return new ProducerRecord<>(partition.topic(), partition.partition(),
                ByteBuffer.allocate(Integer.BYTES).putInt(number % keys).array(), value(number));
    }

    /** Writes records one by one until the leader answers that it has no room; returns the number of the next one. */
    int writeUntilRefused(TieredCluster cluster, int from, int to) throws InterruptedException {
        Map<String, Object> settings = new HashMap<>(cluster.servers());
        settings.putAll(Map.of("retries", 0, "linger.ms", 0));
        int next = from;
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(settings, new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (; next < to; next++)
                producer.send(record(next)).get();
        } catch (ExecutionException refused) {
            assertThat(refused).hasCauseInstanceOf(KafkaStorageException.class);
        }
        return next;
    }

    /** Writes the records with these numbers; each must be acknowledged. */
    void write(TieredCluster cluster, int from, int to) throws ExecutionException, InterruptedException {
        List<Future<RecordMetadata>> results = new ArrayList<>();
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(cluster.servers(),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int i = from; i < to; i++)
                results.add(producer.send(record(i)));
        }
        for (Future<RecordMetadata> each : results)
            each.get();
    }

    /** Reads the partition from its beginning to its present end, and checks each byte. */
    List<Numbered> read(TieredCluster cluster) {
        Map<String, Object> settings = new HashMap<>(cluster.servers());
        settings.put("auto.offset.reset", "none");
        List<Numbered> found = new ArrayList<>();
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings,
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long endOffset = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
            while (consumer.position(partition) < endOffset) {
                for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofMillis(200))) {
                    int number = ByteBuffer.wrap(each.value()).getInt();
                    assertThat(Arrays.equals(each.value(), value(number))).as("record %d", number).isTrue();
                    found.add(new Numbered(each.offset(), each.timestamp(), number));
                }
                assertThat(System.nanoTime()).as("%d were read", found.size()).isLessThan(endNanos);
            }
        }
        return found;
    }

    /** Checks that the partition has the records from 0 up to a number, each at that offset. */
    List<Numbered> readAll(TieredCluster cluster, int count) {
        List<Numbered> found = read(cluster);
        assertThat(found).hasSize(count).allMatch(each -> each.offset() == each.number());
        return found;
    }
}
