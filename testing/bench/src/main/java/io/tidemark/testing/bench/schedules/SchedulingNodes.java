package io.tidemark.testing.bench.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.schedules.ScheduleClient;
import io.tidemark.common.admin.schedules.ScheduleOverview;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.host.NodeHeap;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Nodes with a heap of 256 MiB, a topic with schedules, and its target. */
final class SchedulingNodes implements AutoCloseable {
    static final int SCHEDULES = Integer.getInteger("schedules", 1_000_000);
    static final int SECONDS = Integer.getInteger("seconds", 15);
    static final String TOPIC = "schedules";
    static final String TARGET = "target";
    static final String OTHER = "other";
    static final int PARTITIONS = 4;
    static final int VALUE_BYTES = 100;

    private static final int NODES = Integer.getInteger("nodes", 1);
    private static final int POLL_MS = 250;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    final TidemarkCluster cluster;

    SchedulingNodes(Path home) throws IOException {
        cluster = TidemarkCluster.create(home, node -> home.resolve("data-" + node), Clusters.launcher(),
                NODES,
                _ -> "memory.budget.schedules.bytes=64MiB\n", NodeHeap.limitedTo("256m"));
    }

    void start() throws Exception {
        cluster.startAll();
        short replicas = (short) Math.min(3, NODES);
        CreatedTopics.createAll(cluster.bootstrapServers(),
                List.of(new NewTopic(TARGET, PARTITIONS, replicas), new NewTopic(OTHER, 1, replicas),
                        new NewTopic(TOPIC, PARTITIONS, replicas)
                                .configs(Map.of("scheduler.enable", "true", "cleanup.policy", "compact"))),
                Map.of());
    }

    Producer<byte[], byte[]> producer(int lingerMs) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "linger.ms", lingerMs),
                new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Returns a schedule whose value begins with its time. */
    static ProducerRecord<byte[], byte[]> schedule(String id, long dueMs) {
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(TOPIC, id.getBytes(UTF_8),
                ByteBuffer.allocate(VALUE_BYTES).putLong(dueMs).array());
        record.headers()
                .add(ScheduleHeaders.EPOCH, BigDecimal.valueOf(dueMs, 3).toPlainString().getBytes(UTF_8))
                .add(ScheduleHeaders.TARGET_TOPIC, TARGET.getBytes(UTF_8));
        return record;
    }

    /** Writes schedules, and returns when all are pending. */
    void fill(int count, LongSupplier dueMs) throws Exception {
        AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
        try (Producer<byte[], byte[]> producer = producer(5)) {
            for (int i = 0; i < count && failure.get() == null; i++) {
                var _ = producer.send(schedule("many-" + i, dueMs.getAsLong()),
                        (_, problem) -> failure.compareAndSet(null, problem));
            }
        }
        if (failure.get() != null)
            throw new IOException("A schedule was refused", failure.get());
        awaitPending(count);
    }

    /** Waits until all leaders have loaded their schedules, and have this many together. */
    void awaitPending(long count) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        try (ClusterClient client = ClusterClient
                .connect(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            ScheduleClient schedules = ScheduleClient.open(client, TOPIC, SystemClock.INSTANCE);
            for (ScheduleOverview now = schedules.earliest(0); now.pending() != count
                    || !now.unanswered().isEmpty(); now = schedules.earliest(0)) {
                if (System.nanoTime() > end)
                    throw new IOException(now.pending() + " schedules are pending instead of " + count + ": "
                            + now.warnings());
                Pause.ms(POLL_MS);
            }
        }
    }

    void setPaused(boolean isPaused) {
        InProcessCommand.run(cluster, "configs", "set", "--topic", TOPIC, "scheduler.pause=" + isPaused);
    }

    /** Returns the size of the first node's live objects. */
    double liveHeapMib() throws IOException {
        return NodeHeap.liveBytes(cluster.process(1).pid()) / (double) (1 << 20);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
