package io.tidemark.testing.system.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Pause;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes records whose content follows from their offset, and reads them: any error or other content fails the test.
 */
final class CheckedRecords {
    private static final int VALUE_BYTES = 1_000;

    /** Between two rounds of a reader, which would otherwise meet all damage before a scrub does. */
    private static final int PAUSE_MS = 300;

    private final String servers;
    private final List<TopicPartition> partitions;

    CheckedRecords(String servers, List<TopicPartition> partitions) {
        this.servers = servers;
        this.partitions = partitions;
    }

    private static byte[] value(TopicPartition partition, long offset) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(31 * offset + partition.partition()).nextBytes(value);
        ByteBuffer.wrap(value).putLong(offset);
        return value;
    }

    /** Writes until {@code isOver}; each partition has a single writer, so that offsets are known. */
    void write(long from, BooleanSupplier isOver) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", servers, "acks", "all", "linger.ms", 5),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (long offset = from; !isOver.getAsBoolean(); offset += 100) {
                List<Future<?>> sent = new ArrayList<>();
                for (int i = 0; i < 100; i++) {
                    for (TopicPartition each : partitions)
                        sent.add(producer.send(new ProducerRecord<>(each.topic(), each.partition(), null,
                                value(each, offset + i))));
                }
                for (Future<?> each : sent)
                    each.get();
            }
        } catch (Exception e) {
            throw new AssertionError("a write failed", e);
        }
    }

    /**
     * Reads everything from the beginning, again and again until {@code isOver}, from the replicas in a rack.
     *
     * @return how many records were read
     */
    long read(String rack, BooleanSupplier isOver) throws InterruptedException {
        long count = 0;
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", servers, "client.rack", rack, "auto.offset.reset", "none"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            while (!isOver.getAsBoolean()) {
                count += readOnce(consumer);
                Pause.ms(PAUSE_MS);
            }
        }
        return count;
    }

    private long readOnce(KafkaConsumer<byte[], byte[]> consumer) {
        consumer.seekToBeginning(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Map<TopicPartition, Long> next = new HashMap<>();
        partitions.forEach(each -> next.put(each, 0L));
        long count = 0;
        while (!next.entrySet().stream()
                .allMatch(each -> each.getValue() >= ends.getOrDefault(each.getKey(), 0L))) {
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofSeconds(1))) {
                TopicPartition partition = new TopicPartition(each.topic(), each.partition());
                assertThat(each.offset()).isEqualTo(next.get(partition));
                assertThat(each.value()).isEqualTo(value(partition, each.offset()));
                next.put(partition, each.offset() + 1);
                count++;
            }
        }
        return count;
    }
}
