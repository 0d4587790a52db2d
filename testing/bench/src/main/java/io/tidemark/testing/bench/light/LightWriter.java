package io.tidemark.testing.bench.light;

import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodAudit;
import io.tidemark.testing.cluster.flood.FloodClient;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.flood.FloodLedger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.ProducerConfig;

/** Sends small records at a steady rate with acks=all, to some partitions in turns, and times the answers. */
public final class LightWriter implements AutoCloseable {
    private static final Duration SHORT_INTERVAL = Duration.ofMillis(5);
    /** librdkafka sends a request for each record, and Kafka replicates those of a connection one after the other. */
    private static final Duration LONG_INTERVAL = Duration.ofMillis(20);
    private static final int RECORD_BYTES = 100;

    private record Sample(long dueNanos, CompletableFuture<Long> acknowledgedNanos) {
        boolean isAcknowledged() {
            return acknowledgedNanos.isDone();
        }
    }

    private final Queue<Sample> samples = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final LightProducer producer;
    private final List<Integer> partitions;
    private final long intervalNanos;
    /** The records have the form of a flood's, so that the same audit checks them. */
    private final Flood form;
    private final ScheduledFuture<?> sending;

    private LightWriter(LightProducer producer, String topic, List<Integer> partitions, Duration interval) {
        intervalNanos = interval.toNanos();
        this.producer = producer;
        this.partitions = partitions;
        form = new Flood(topic, 0, 1, RECORD_BYTES, Integer.MAX_VALUE, Flood.UNLIMITED, Duration.ZERO);
        long startNanos = System.nanoTime();
        AtomicInteger next = new AtomicInteger();
        sending = clock.scheduleAtFixedRate(() -> send(next.getAndIncrement(), startNanos), 0, intervalNanos,
                TimeUnit.NANOSECONDS);
    }

    /** Starts Kafka's producer without linger, on all partitions. */
    public static LightWriter withoutLinger(String bootstrapServers, String topic, int partitions) {
        return new LightWriter(
                new JavaLightProducer(topic, Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ProducerConfig.LINGER_MS_CONFIG, 0)),
                topic, IntStream.range(0, partitions).boxed().toList(), SHORT_INTERVAL);
    }

    /** Starts Kafka's producer or librdkafka with its default settings. */
    public static LightWriter onDefaults(FloodClient client, String bootstrapServers, String topic,
            List<Integer> partitions) throws Exception {
        LightProducer producer = switch (client) {
            case JAVA -> new JavaLightProducer(topic,
                    Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers));
            case LIBRDKAFKA -> new RelayedProducer(
                    FloodClient.librdkafka("cloud.py").with("relay", bootstrapServers, topic));
            case KAFKAJS, KAFKA_PYTHON -> throw new IllegalArgumentException(client + " has no light writer");
        };
        return new LightWriter(producer, topic, partitions, LONG_INTERVAL);
    }

    private void send(int number, long startNanos) {
        Sample sample = new Sample(startNanos + number * intervalNanos, new CompletableFuture<>());
        samples.add(sample);
        producer.send(partitions.get(number % partitions.size()), form.key(number), RECORD_BYTES,
                () -> sample.acknowledgedNanos().complete(System.nanoTime()));
    }

    /** Whether all records that were due up to a time have been sent and acknowledged. */
    public boolean isAcknowledgedUpTo(long nanos) {
        for (Sample each : samples) {
            if (each.dueNanos() > nanos)
                return true;
            if (!each.isAcknowledged())
                return false;
        }
        return sending.isDone();
    }

    /**
     * Returns the 99th percentile of the records that were due in an interval, or NaN if none was. A record without an
     * acknowledgement counts with its age.
     */
    public double p99Ms(long fromNanos, long toNanos) {
        long[] waits = waits(fromNanos, toNanos).toArray();
        return waits.length == 0 ? Double.NaN : Figures.percentileMs(waits, 99);
    }

    /** The same for the longest wait. */
    public double longestMs(long fromNanos, long toNanos) {
        return waits(fromNanos, toNanos).mapToDouble(each -> each / 1e6).max().orElse(Double.NaN);
    }

    private LongStream waits(long fromNanos, long toNanos) {
        if (sending.state() == Future.State.FAILED)
            throw new IllegalStateException("The light writer has failed", sending.exceptionNow());
        long now = System.nanoTime();
        return samples.stream().filter(each -> each.dueNanos() >= fromNanos && each.dueNanos() <= toNanos)
                .mapToLong(each -> each.acknowledgedNanos().getNow(now) - each.dueNanos());
    }

    /** Sends no further record. Those that were sent may still be acknowledged. */
    public void stop() {
        clock.close();
    }

    /** Compares the topic with what was acknowledged, after {@link #stop}. */
    public FloodCounts audit(String bootstrapServers, Duration patience) {
        List<Sample> sent = List.copyOf(samples);
        return FloodAudit.read(bootstrapServers, form, Collections.max(partitions) + 1,
                FloodLedger.of(sent.size(), number -> sent.get(number).isAcknowledged()), patience);
    }

    @Override
    public void close() {
        clock.shutdownNow();
        producer.close();
    }
}
