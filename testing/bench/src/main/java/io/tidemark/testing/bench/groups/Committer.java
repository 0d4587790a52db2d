package io.tidemark.testing.bench.groups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * A consumer of Kafka's client, alone in its group, that commits offsets and reads no records. Used by one thread at a
 * time.
 */
final class Committer implements AutoCloseable {
    private static final int IN_FLIGHT = 50;
    private static final int PATIENCE_S = 60;

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    private final List<Long> nanos = new ArrayList<>();
    private int inFlight;

    private Committer(KafkaConsumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    /**
     * Joins a group of its own and waits until all partitions are assigned.
     *
     * @param committed the number of partitions whose offsets each commit contains
     */
    static Committer start(String bootstrapServers, String topic, String group, int partitions,
            int committed) {
        Committer committer = new Committer(new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ConsumerConfig.GROUP_ID_CONFIG, group, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                        false),
                new ByteArrayDeserializer(), new ByteArrayDeserializer()));
        committer.join(topic, partitions);
        for (int partition = 0; partition < committed; partition++)
            committer.offsets.put(new TopicPartition(topic, partition), new OffsetAndMetadata(partition));
        return committer;
    }

    private void join(String topic, int partitions) {
        consumer.subscribe(List.of(topic));
        long end = System.nanoTime() + PATIENCE_S * 1_000_000_000L;
        while (consumer.assignment().size() < partitions) {
            consumer.poll(Duration.ofMillis(50));
            if (System.nanoTime() > end)
                throw new AssertionError("a consumer gets no partitions");
        }
        consumer.pause(consumer.assignment());
    }

    /** Commits repeatedly, one commit at a time. */
    long[] sync(long end) {
        while (System.nanoTime() < end) {
            long begin = System.nanoTime();
            consumer.commitSync(offsets);
            nanos.add(System.nanoTime() - begin);
        }
        return times();
    }

    /** Commits repeatedly, with the maximum number of commits in flight. */
    long[] async(long end) {
        while (System.nanoTime() < end) {
            while (inFlight < IN_FLIGHT)
                commit();
            consumer.poll(Duration.ofMillis(1));
        }
        long[] done = times();
        consumer.commitSync(offsets); // Completes after all earlier commits.
        return done;
    }

    private long[] times() {
        return nanos.stream().mapToLong(Long::longValue).toArray();
    }

    private void commit() {
        inFlight++;
        long begin = System.nanoTime();
        consumer.commitAsync(offsets, (_, e) -> {
            if (e != null)
                throw new IllegalStateException("a commit failed", e);
            inFlight--;
            nanos.add(System.nanoTime() - begin);
        });
    }

    @Override
    public void close() {
        consumer.close();
    }
}
