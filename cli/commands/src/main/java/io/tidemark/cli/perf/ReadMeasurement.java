package io.tidemark.cli.perf;

import io.tidemark.cli.Progress;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads records and measures the throughput, and how long each poll waited for records. Time counts from the poll that
 * returned the first records, so connecting and joining a group are not measured. Owned by the command's main thread.
 */
final class ReadMeasurement {
    /** The poll timeout, after which the loop checks whether to end. */
    private static final Duration POLL = Duration.ofMillis(200);

    private final Clock clock;
    private final EarlyEnd end;
    private final LatencyMeter meter = new LatencyMeter();
    private final LiveFigures figures;
    private Throughput total = Throughput.NONE;

    ReadMeasurement(Clock clock, Progress progress, EarlyEnd end) {
        this.clock = clock;
        this.end = end;
        this.figures = new LiveFigures(progress, clock, meter, this::total);
    }

    /**
     * Reads until a limit is reached.
     *
     * @param ends where the reading of each partition ends
     * @param maxRecords ends the reading after the poll that returns this record
     * @param duration the time for reading, and for waiting for the first records
     */
    void run(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends, long maxRecords,
            Duration duration) {
        long startNanos = clock.monotonicNanos();
        long pollNanos = startNanos;
        while (!end.isRequested() && total.records() < maxRecords
                && pollNanos - startNanos < duration.toNanos() && !isAtEnds(consumer, ends)) {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
            long nowNanos = clock.monotonicNanos();
            if (!records.isEmpty()) {
                if (total.records() == 0)
                    startNanos = pollNanos;
                meter.record(nowNanos - pollNanos);
                total = new Throughput(total.records() + records.count(), total.bytes() + bytes(records),
                        nowNanos - startNanos);
            }
            figures.update();
            pollNanos = clock.monotonicNanos();
        }
    }

    private static long bytes(ConsumerRecords<byte[], byte[]> records) {
        long bytes = 0;
        for (ConsumerRecord<byte[], byte[]> each : records)
            bytes += Math.max(0, each.serializedKeySize()) + Math.max(0, each.serializedValueSize());
        return bytes;
    }

    private static boolean isAtEnds(Consumer<byte[], byte[]> consumer, Map<TopicPartition, Long> ends) {
        Set<TopicPartition> assigned = consumer.assignment();
        return !assigned.isEmpty() && assigned.stream()
                .allMatch(each -> consumer.position(each) >= Objects.requireNonNull(ends.get(each)));
    }

    Throughput total() {
        return total;
    }

    /** The time from each poll to its records. */
    Quantiles waits() {
        return meter.total();
    }
}
