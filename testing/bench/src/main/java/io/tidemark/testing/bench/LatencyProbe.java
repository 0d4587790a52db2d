package io.tidemark.testing.bench;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Sends records at a steady rate, by default one every millisecond, with acks=all and no linger, and consumes them at the
 * same time. Measures the time until each record is acknowledged and until it is read.
 */
public final class LatencyProbe {
    private static final int RECORD_BYTES = 100;
    private static final int PATIENCE_S = 30;
    private static final Duration USUAL_INTERVAL = Duration.ofMillis(1);

    /** Percentiles, in milliseconds. */
    public record Latencies(double ackP50Ms, double ackP99Ms, double endToEndP50Ms, double endToEndP99Ms) {}

    /** How long each record took, by the order in which they were sent. */
    public static final class Trace {
        private final long[] ackNanos;
        private final long[] endToEndNanos;

        private Trace(long[] ackNanos, long[] endToEndNanos) {
            this.ackNanos = ackNanos;
            this.endToEndNanos = endToEndNanos;
        }

        public long[] ackNanos() {
            return ackNanos;
        }

        public long[] endToEndNanos() {
            return endToEndNanos;
        }

        private Latencies latencies() {
            return new Latencies(Figures.percentileMs(ackNanos, 50), Figures.percentileMs(ackNanos, 99),
                    Figures.percentileMs(endToEndNanos, 50), Figures.percentileMs(endToEndNanos, 99));
        }
    }

    private final Duration interval;
    private final IntConsumer beforeEach;
    private final long[] ackNanos;
    private final long[] endToEndNanos;
    private final AtomicInteger acked = new AtomicInteger();
    private volatile @Nullable Exception failure;

    private LatencyProbe(int records, Duration interval, IntConsumer beforeEach) {
        this.interval = interval;
        this.beforeEach = beforeEach;
        ackNanos = new long[records];
        endToEndNanos = new long[records];
    }

    /** Sends one record per millisecond, and waits until the last one is acknowledged and read. */
    public static Latencies measure(String bootstrapServers, String topic, int records) throws Exception {
        return measure(bootstrapServers, topic, records, Map.of());
    }

    /** The same, with what clients need to connect beside the address. */
    public static Latencies measure(String bootstrapServers, String topic, int records,
            Map<String, Object> clientSettings) throws Exception {
        return new LatencyProbe(records, USUAL_INTERVAL, _ -> {}).run(bootstrapServers, topic, clientSettings)
                .latencies();
    }

    /** The same, with another time between two records. */
    public static Latencies measure(String bootstrapServers, String topic, int records, Duration interval)
            throws Exception {
        return new LatencyProbe(records, interval, _ -> {}).run(bootstrapServers, topic, Map.of())
                .latencies();
    }

    /**
     * Sends one record per millisecond, and returns the time of each.
     *
     * @param beforeEach called with the number of each record before it is sent; must take no time
     */
    public static Trace trace(String bootstrapServers, String topic, int records, IntConsumer beforeEach)
            throws Exception {
        return new LatencyProbe(records, USUAL_INTERVAL, beforeEach).run(bootstrapServers, topic, Map.of());
    }

    private Trace run(String bootstrapServers, String topic, Map<String, Object> clientSettings)
            throws Exception {
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        run(settings, topic);
        return new Trace(ackNanos, endToEndNanos);
    }

    private void run(Map<String, Object> settings, String topic) throws Exception {
        Map<String, Object> producerSettings = new HashMap<>(settings);
        producerSettings.put(ProducerConfig.ACKS_CONFIG, "all");
        producerSettings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(producerSettings,
                new ByteArraySerializer(), new ByteArraySerializer());
                KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings,
                        new ByteArrayDeserializer(), new ByteArrayDeserializer());
                ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor()) {
            List<TopicPartition> all = producer.partitionsFor(topic).stream()
                    .map(each -> new TopicPartition(topic, each.partition())).toList();
            consumer.assign(all);
            consumer.seekToEnd(all);
            all.forEach(consumer::position);
            AtomicInteger next = new AtomicInteger();
            var sending = clock.scheduleAtFixedRate(() -> {
                if (next.get() < ackNanos.length)
                    send(producer, topic, all.size(), next.getAndIncrement());
            }, 0, interval.toNanos(), TimeUnit.NANOSECONDS);
            readAll(consumer);
            sending.cancel(false);
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void send(KafkaProducer<byte[], byte[]> producer, String topic, int partitions, int number) {
        beforeEach.accept(number);
        long begin = System.nanoTime();
        ByteBuffer value = ByteBuffer.allocate(RECORD_BYTES).putInt(number).putLong(begin);
        producer.send(new ProducerRecord<>(topic, number % partitions, null, value.array()), (_, e) -> {
            ackNanos[number] = System.nanoTime() - begin;
            acked.incrementAndGet();
            if (e != null)
                failure = e;
        });
    }

    private void readAll(KafkaConsumer<byte[], byte[]> consumer) throws Exception {
        long end = System.nanoTime() + interval.toNanos() * ackNanos.length
                + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        for (int read = 0; read < endToEndNanos.length || acked.get() < ackNanos.length;) {
            for (ConsumerRecord<byte[], byte[]> each : consumer.poll(Duration.ofMillis(100))) {
                ByteBuffer value = ByteBuffer.wrap(each.value());
                endToEndNanos[value.getInt()] = System.nanoTime() - value.getLong();
                read++;
            }
            if (failure != null)
                throw failure;
            if (System.nanoTime() > end)
                throw new AssertionError("only " + read + " of " + endToEndNanos.length + " were read");
        }
    }
}
