package io.tidemark.cli.perf;

import io.tidemark.common.port.Clock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Marks records with the moment when they were due, and measures when they are read. The mark is at the start of a
 * value: 8 bytes that identify the run, by which the records of others are skipped, and 8 bytes for the moment.
 */
final class RoundTrip implements LoadGenerator.Source {
    static final int MARK_BYTES = 2 * Long.BYTES;

    private static final Duration POLL = Duration.ofMillis(100);

    /** How long the last records may take after they were acknowledged. */
    private static final long READ_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final MeasuredTopic topic;
    private final int valueBytes;
    private final RandomText text;
    private final Clock clock;
    private final EarlyEnd end;
    private volatile long runId;
    private long nextPartition;

    RoundTrip(MeasuredTopic topic, int valueBytes, Clock clock, EarlyEnd end) {
        this.topic = topic;
        this.valueBytes = valueBytes;
        this.text = new RandomText(valueBytes, valueBytes);
        this.clock = clock;
        this.end = end;
    }

    /** Starts another run, whose records alone are measured from now on. */
    void begin(long newRunId) {
        runId = newRunId;
    }

    /** Creates a marked record; the partitions take turns. Called by the generator's thread. */
    @Override
    public ProducerRecord<byte[], byte[]> record(long number, long dueNanos) {
        byte[] value = text.next(valueBytes);
        ByteBuffer.wrap(value).putLong(runId).putLong(dueNanos);
        int partition = (int) (nextPartition++ % topic.partitionCount());
        return new ProducerRecord<>(topic.name(), partition, null, value);
    }

    /**
     * Reads and measures the run's records.
     *
     * @param sending completes when all were acknowledged
     * @param acknowledged returns their number then
     * @param afterPoll called after each poll
     */
    void readAll(Consumer<byte[], byte[]> consumer, LatencyMeter meter, CompletableFuture<Void> sending,
            LongSupplier acknowledged, Runnable afterPoll) {
        long read = 0;
        long lastNanos = clock.monotonicNanos();
        while (!end.isRequested()) {
            boolean isSent = sending.isDone();
            if (isSent && (read >= acknowledged.getAsLong()
                    || clock.monotonicNanos() - lastNanos >= READ_PATIENCE_NANOS))
                break;
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(POLL)) {
                if (measure(each.value(), meter))
                    read++;
            }
            if (!isSent)
                lastNanos = clock.monotonicNanos();
            afterPoll.run();
        }
    }

    /** Returns whether the value belongs to this run. */
    private boolean measure(byte @Nullable [] value, LatencyMeter meter) {
        if (value == null || value.length != valueBytes)
            return false;
        ByteBuffer mark = ByteBuffer.wrap(value);
        if (mark.getLong() != runId)
            return false;
        meter.record(clock.monotonicNanos() - mark.getLong());
        return true;
    }
}
