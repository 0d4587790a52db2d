package io.tidemark.testing.bench.schedules;

import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.Stopwatch;
import io.tidemark.testing.cluster.Pause;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Lets many schedules become due at once, by ending a pause. Another writer sends one record after the other, before, during
 * and after their delivery.
 */
public final class DueAtOncePart implements Part {
    private static final int WARM_UP_SHARE = 20;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record WriterTimes(long[] nanos, double seconds) {
        double perS() {
            return nanos.length / seconds;
        }

        double p999Ms() {
            return Arrays.stream(nanos).sorted().skip(nanos.length * 999L / 1_000).findFirst().orElseThrow()
                    / 1e6;
        }

        WriterTimes plus(WriterTimes other) {
            return new WriterTimes(
                    LongStream.concat(Arrays.stream(nanos), Arrays.stream(other.nanos)).toArray(),
                    seconds + other.seconds);
        }
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (SchedulingNodes nodes = new SchedulingNodes(directory)) {
            nodes.start();
            try (Producer<byte[], byte[]> writer = nodes.producer(0)) {
                fillPaused(nodes, SchedulingNodes.SCHEDULES / WARM_UP_SHARE);
                write(writer, () -> deliver(nodes));
                fillPaused(nodes, SchedulingNodes.SCHEDULES);
                write(writer, DueAtOncePart::idle);
                WriterTimes before = write(writer, DueAtOncePart::idle);
                WriterTimes during = write(writer, () -> deliver(nodes));
                List<Pair<WriterTimes>> times = List
                        .of(new Pair<>(during, before.plus(write(writer, DueAtOncePart::idle))));
                figures.put("burst_s", during.seconds());
                figures.put("burst_delivered_per_s", SchedulingNodes.SCHEDULES / during.seconds());
                figures.put("writer_per_s", "without", times, WriterTimes::perS);
                figures.put("writer_p50_ms", "without", times,
                        each -> Figures.percentileMs(each.nanos(), 50));
                figures.put("writer_p99_ms", "without", times,
                        each -> Figures.percentileMs(each.nanos(), 99));
                figures.put("writer_p999_ms", "without", times, WriterTimes::p999Ms);
                figures.put("writer_max_ms", "without", times,
                        each -> Arrays.stream(each.nanos()).max().orElseThrow() / 1e6);
            }
        }
    }

    private static void fillPaused(SchedulingNodes nodes, int count) throws Exception {
        nodes.setPaused(true);
        long dueMs = System.currentTimeMillis();
        nodes.fill(count, () -> dueMs);
    }

    private static @Nullable Void deliver(SchedulingNodes nodes) throws Exception {
        nodes.setPaused(false);
        nodes.awaitPending(0);
        return null;
    }

    private static @Nullable Void idle() throws InterruptedException {
        Pause.ms(SchedulingNodes.SECONDS * 1_000L / 2);
        return null;
    }

    /** Writes for as long as a task runs. */
    private static WriterTimes write(Producer<byte[], byte[]> writer, Callable<?> meanwhile)
            throws Exception {
        LongStream.Builder nanos = LongStream.builder();
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(SchedulingNodes.OTHER,
                new byte[SchedulingNodes.VALUE_BYTES]);
        Stopwatch watch = new Stopwatch();
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> task = thread.submit(meanwhile);
            while (!task.isDone()) {
                long sentNanos = System.nanoTime();
                writer.send(record).get();
                nanos.add(System.nanoTime() - sentNanos);
            }
            task.get();
        }
        return new WriterTimes(nanos.build().toArray(), watch.stop().wallS());
    }
}
