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
 * Sends a record every millisecond with acks=all and no linger, and consumes them at the same time. Measures the time
 * until each record is acknowledged and until it is read.
 */
public final class LatencyProbe {
    private static final int RECORD_BYTES = 100;
    private static final int PATIENCE_S = 30;

    /** Percentiles, in milliseconds. */
    public record Latencies(double ackP50Ms, double ackP99Ms, double endToEndP50Ms, double endToEndP99Ms) {}

    /** How long each record took, by the order in which they were sent: one in each millisecond. */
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
    }

    private final IntConsumer beforeEach;
    private final long[] ackNanos;
    private final long[] endToEndNanos;
    private final AtomicInteger acked = new AtomicInteger();
    private volatile @Nullable Exception failure;

    private LatencyProbe(int records, IntConsumer beforeEach) {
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
        LatencyProbe probe = run(bootstrapServers, topic, records, clientSettings, _ -> {});
        return new Latencies(Figures.percentileMs(probe.ackNanos, 50),
                Figures.percentileMs(probe.ackNanos, 99),
                Figures.percentileMs(probe.endToEndNanos, 50), Figures.percentileMs(probe.endToEndNanos, 99));
    }

    /**
     * The same, and returns the time of each record.
     *
     * @param beforeEach called with the number of each record before it is sent; must take no time
     */
    public static Trace trace(String bootstrapServers, String topic, int records, IntConsumer beforeEach)
            throws Exception {
        LatencyProbe probe = run(bootstrapServers, topic, records, Map.of(), beforeEach);
        return new Trace(probe.ackNanos, probe.endToEndNanos);
    }

    private static LatencyProbe run(String bootstrapServers, String topic, int records,
            Map<String, Object> clientSettings, IntConsumer beforeEach) throws Exception {
        LatencyProbe probe = new LatencyProbe(records, beforeEach);
        Map<String, Object> settings = new HashMap<>(clientSettings);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        probe.run(settings, topic);
        return probe;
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
            }, 0, 1, TimeUnit.MILLISECONDS);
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
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ackNanos.length)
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
