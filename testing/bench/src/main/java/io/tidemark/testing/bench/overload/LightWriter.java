package io.tidemark.testing.bench.overload;

import io.tidemark.testing.bench.Figures;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Sends 200 small records a second with acks=all and no linger, to all partitions in turns, and times the answers. */
final class LightWriter implements AutoCloseable {
    private static final long INTERVAL_NANOS = 5_000_000;
    private static final int RECORD_BYTES = 100;

    private record Sample(long dueNanos, CompletableFuture<Long> acknowledgedNanos) {}

    private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final KafkaProducer<byte[], byte[]> producer;
    private final ScheduledFuture<?> sending;

    LightWriter(String bootstrapServers, String topic, int partitions) {
        producer = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ProducerConfig.LINGER_MS_CONFIG, 0), new ByteArraySerializer(), new ByteArraySerializer());
        long startNanos = System.nanoTime();
        AtomicInteger next = new AtomicInteger();
        sending = clock.scheduleAtFixedRate(() -> {
            int number = next.getAndIncrement();
            send(topic, number % partitions, startNanos + number * INTERVAL_NANOS);
        }, 0, INTERVAL_NANOS, TimeUnit.NANOSECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void send(String topic, int partition, long dueNanos) {
        Sample sample = new Sample(dueNanos, new CompletableFuture<>());
        samples.add(sample);
        producer.send(new ProducerRecord<>(topic, partition, null, new byte[RECORD_BYTES]), (_, failure) -> {
            if (failure == null)
                sample.acknowledgedNanos().complete(System.nanoTime());
        });
    }

    /**
     * Returns the 99th percentile of the records that were due in an interval, or NaN if none was. A record without an
     * acknowledgement counts with its age.
     */
    double p99Ms(long fromNanos, long toNanos) {
        if (sending.isDone())
            throw new IllegalStateException("The light writer has failed", sending.exceptionNow());
        long now = System.nanoTime();
        long[] waits = samples.stream()
                .filter(each -> each.dueNanos() >= fromNanos && each.dueNanos() <= toNanos)
                .mapToLong(each -> each.acknowledgedNanos().getNow(now) - each.dueNanos()).toArray();
        return waits.length == 0 ? Double.NaN : Figures.percentileMs(waits, 99);
    }

    @Override
    public void close() {
        clock.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
