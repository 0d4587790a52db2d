package io.tidemark.testing.bench.schedules;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.cluster.Pause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/** Measures the lateness of 1,000 schedules a second, alone and beside many that are pending, and what those cost. */
public final class PendingSchedulesPart implements Part {
    private static final int DELAY_MS = 1_000;
    private static final int PATIENCE_MS = 60_000;
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (SchedulingNodes nodes = new SchedulingNodes(directory)) {
            nodes.start();
            lateness(nodes);
            put(figures, "alone", lateness(nodes));
            figures.put("empty_heap_mb", nodes.liveHeapMib());

            Random random = new Random(1);
            long tomorrowMs = System.currentTimeMillis() + DAY_MS;
            Stopwatch filling = new Stopwatch();
            nodes.fill(SchedulingNodes.SCHEDULES, () -> tomorrowMs + random.nextLong(DAY_MS));
            figures.put("pending", SchedulingNodes.SCHEDULES);
            figures.put("pending_written_per_s", SchedulingNodes.SCHEDULES / filling.stop().wallS());
            put(figures, "beside_pending", lateness(nodes));
            figures.put("pending_heap_mb", nodes.liveHeapMib());

            restart(nodes, figures);
        }
    }

    private static void restart(SchedulingNodes nodes, Figures figures) throws Exception {
        for (int node : nodes.cluster.nodes())
            nodes.cluster.process(node).kill();
        Stopwatch starting = new Stopwatch();
        nodes.cluster.startAll();
        figures.put("restart_serves_s", starting.stop().wallS());
        Stopwatch loading = new Stopwatch();
        nodes.awaitPending(SchedulingNodes.SCHEDULES);
        figures.put("restart_load_s", loading.stop().wallS());
        figures.put("restart_heap_mb", nodes.liveHeapMib());
    }

    private static void put(Figures figures, String name, long[] lateNanos) {
        figures.put(name + "_late_min_ms", Figures.percentileMs(lateNanos, 0));
        figures.put(name + "_late_p50_ms", Figures.percentileMs(lateNanos, 50));
        figures.put(name + "_late_p99_ms", Figures.percentileMs(lateNanos, 99));
        figures.put(name + "_late_max_ms", Arrays.stream(lateNanos).max().orElseThrow() / 1e6);
    }

    /** Returns the times from when each record was due until a reader of committed records had it. */
    private static long[] lateness(SchedulingNodes nodes) throws Exception {
        long[] lateNanos = new long[SchedulingNodes.SECONDS * 1_000];
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", nodes.cluster.bootstrapServers(), "isolation.level",
                        "read_committed"),
                new ByteArrayDeserializer(), new ByteArrayDeserializer());
                ExecutorService writer = Executors.newSingleThreadExecutor()) {
            consumer.assign(IntStream.range(0, SchedulingNodes.PARTITIONS)
                    .mapToObj(each -> new TopicPartition(SchedulingNodes.TARGET, each)).toList());
            consumer.assignment().forEach(consumer::position);
            Future<?> written = writer.submit(() -> writeOnePerMs(nodes, lateNanos.length));
            for (int read = 0; read < lateNanos.length;) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(PATIENCE_MS));
                if (records.isEmpty() && written.isDone())
                    written.get();
                if (records.isEmpty() && records.nextOffsets().isEmpty())
                    throw new IOException(
                            "Only " + read + " of " + lateNanos.length + " schedules were delivered");
                long nowMs = System.currentTimeMillis();
                for (ConsumerRecord<byte[], byte[]> each : records)
                    lateNanos[read++] = TimeUnit.MILLISECONDS
                            .toNanos(nowMs - ByteBuffer.wrap(each.value()).getLong());
            }
        }
        return lateNanos;
    }

    private static @Nullable Void writeOnePerMs(SchedulingNodes nodes, int count)
            throws InterruptedException {
        try (Producer<byte[], byte[]> producer = nodes.producer(5)) {
            producer.partitionsFor(SchedulingNodes.TOPIC);
            long startMs = System.currentTimeMillis();
            for (int i = 0; i < count; i++) {
                Pause.ms(startMs + i - System.currentTimeMillis());
                var _ = producer.send(SchedulingNodes.schedule(startMs + "-" + i, startMs + i + DELAY_MS));
            }
        }
        return null;
    }
}
