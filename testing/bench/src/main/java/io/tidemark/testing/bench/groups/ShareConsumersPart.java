package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Measures a share group (KIP-932): how many records a second 10 consumers accept that share one partition. They are
 * Kafka's own, and acknowledge with each poll.
 */
public final class ShareConsumersPart implements Part {
    private static final int CONSUMERS = 10;
    private static final int RECORDS = Integer.getInteger("records", 1_000_000);
    private static final int RECORD_BYTES = 100;
    private static final int PATIENCE_S = 300;
    private static final Duration POLL = Duration.ofMillis(200);
    static final String TOPIC = "queue";

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison comparison = GroupClusters.start(directory)) {
            comparison.warmUp(cluster -> {
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), 1, 3);
                write(cluster.bootstrapServers(), () -> null);
                return recordsPerS(cluster, Map.of());
            });
            List<Pair<Double>> rounds = comparison.measure(cluster -> recordsPerS(cluster, Map.of()));
            figures.put("share_10_per_s", rounds, each -> each);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Closing the producer waits for all.
    static void write(String bootstrapServers, Supplier<@Nullable String> keys) {
        try (KafkaProducer<String, byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ProducerConfig.LINGER_MS_CONFIG, 5),
                new StringSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++)
                producer.send(new ProducerRecord<>(TOPIC, keys.get(), new byte[RECORD_BYTES]));
        }
    }

    /** Lets a new group with some configs accept all records. */
    static double recordsPerS(ServerCluster cluster, Map<String, String> configs) throws Exception {
        String group = "share-" + UUID.randomUUID();
        try (Admin admin = Clusters.admin(cluster.bootstrapServers())) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                    Stream.concat(Stream.of(Map.entry("share.auto.offset.reset", "earliest")),
                            configs.entrySet().stream())
                            .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()),
                                    AlterConfigOp.OpType.SET))
                            .toList()))
                    .all().get(PATIENCE_S, TimeUnit.SECONDS);
        }
        AtomicLong first = new AtomicLong(Long.MAX_VALUE);
        AtomicLong last = new AtomicLong(Long.MIN_VALUE);
        AtomicLong accepted = new AtomicLong();
        List<Future<?>> running = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(CONSUMERS)) {
            for (int i = 0; i < CONSUMERS; i++)
                running.add(
                        threads.submit(
                                () -> consume(cluster.bootstrapServers(), group, first, last, accepted)));
            for (Future<?> each : running)
                each.get(PATIENCE_S, TimeUnit.SECONDS);
            return accepted.get() / ((last.get() - first.get()) / 1e9);
        }
    }

    private static void consume(String bootstrapServers, String group, AtomicLong first,
            AtomicLong last, AtomicLong accepted) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        try (KafkaShareConsumer<byte[], byte[]> consumer = new KafkaShareConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ConsumerConfig.GROUP_ID_CONFIG,
                        group),
                new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            while (accepted.get() < RECORDS && System.nanoTime() < end) {
                int count = consumer.poll(POLL).count();
                accepted.addAndGet(count);
                if (count == 0)
                    continue;
                long now = System.nanoTime();
                first.accumulateAndGet(now, Math::min);
                last.accumulateAndGet(now, Math::max);
            }
        }
    }
}
