package io.tidemark.testing.cluster;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a numbered record to each partition every few milliseconds, with acks=all and idempotence, and records which
 * numbers are acknowledged and the time between acknowledgements.
 */
public final class SteadyProducer implements AutoCloseable {
    /** The default request timeout of Kafka's client. */
    public static final int DEFAULT_REQUEST_TIMEOUT_MS = 30_000;

    /** For tests that suspend a broker: its connections stay open, so only the client's timeout ends the wait. */
    public static final int SHORT_REQUEST_TIMEOUT_MS = 2_000;

    private static final int INTERVAL_MS = 10;
    private static final int MAX_FAILURES = 20;

    /** The progress of one partition. Updated by the producer's threads, and guarded by its own lock. */
    private static final class Progress {
        private final List<Long> acknowledged = new ArrayList<>();
        private long next;
        private long lastNanos = System.nanoTime();
        private long longestNanos;

        synchronized long nextNumber() {
            return next++;
        }

        synchronized void acknowledged(long number) {
            acknowledged.add(number);
            long now = System.nanoTime();
            longestNanos = Math.max(longestNanos, now - lastNanos);
            lastNanos = now;
        }

        synchronized void begin() {
            longestNanos = 0;
        }

        synchronized double longestMs() {
            return Math.max(longestNanos, System.nanoTime() - lastNanos) / 1e6;
        }

        synchronized int count() {
            return acknowledged.size();
        }

        synchronized List<Long> copy() {
            return List.copyOf(acknowledged);
        }
    }

    private final String topic;
    private final List<Progress> partitions = new ArrayList<>();
    private final ConcurrentLinkedQueue<String> failures = new ConcurrentLinkedQueue<>();
    private final KafkaProducer<byte[], byte[]> producer;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private ScheduledFuture<?> sending;

    public SteadyProducer(String bootstrapServers, String topic, int partitionCount, int requestTimeoutMs) {
        this(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers), topic, partitionCount,
                requestTimeoutMs);
    }

    /** @param connection where the cluster is, and how to log in */
    public SteadyProducer(Map<String, Object> connection, String topic, int partitionCount,
            int requestTimeoutMs) {
        this.topic = topic;
        for (int i = 0; i < partitionCount; i++) partitions.add(new Progress());
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(Map.of(ProducerConfig.ACKS_CONFIG, "all",
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true,
                ProducerConfig.LINGER_MS_CONFIG, 0,
                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, requestTimeoutMs,
                ProducerConfig.MAX_BLOCK_MS_CONFIG, 60_000));
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        producer.partitionsFor(topic);
        sending = clock.scheduleAtFixedRate(this::sendToEachPartition, 0, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /** Changes the time between two records of a partition, such as for a long wait. */
    public void sendEvery(Duration interval) {
        sending.cancel(false);
        sending = clock.scheduleAtFixedRate(this::sendToEachPartition, 0, interval.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void sendToEachPartition() {
        for (int partition = 0; partition < partitions.size(); partition++) {
            long number = partitions.get(partition).nextNumber();
            byte[] value = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            int to = partition;
            producer.send(new ProducerRecord<>(topic, partition, null, value),
                    (RecordMetadata _, @Nullable Exception failure) -> done(to, number, failure));
        }
    }

    private void done(int partition, long number, @Nullable Exception failure) {
        if (failure == null)
            partitions.get(partition).acknowledged(number);
        else if (failures.size() < MAX_FAILURES)
            failures.add(partition + ": record " + number + ": " + failure);
    }

    /** Resets the longest pauses. */
    public void resetLongestPauses() {
        partitions.forEach(Progress::begin);
    }

    /** Returns the longest time without an acknowledgement, by partition. */
    public Map<Integer, Double> longestPausesMs() {
        Map<Integer, Double> pauses = new HashMap<>();
        for (int i = 0; i < partitions.size(); i++) pauses.put(i, partitions.get(i).longestMs());
        return pauses;
    }

    /** Stops sending, and waits for the records in flight. */
    public void finish() throws InterruptedException {
        clock.shutdown();
        if (!clock.awaitTermination(60, TimeUnit.SECONDS))
            throw new AssertionError("the producer is stuck");
        producer.flush();
    }

    /** Returns the acknowledged numbers, by partition. */
    public List<List<Long>> acknowledgedNumbers() {
        return partitions.stream().map(Progress::copy).toList();
    }

    public long acknowledged() {
        return partitions.stream().mapToLong(Progress::count).sum();
    }

    public List<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        clock.shutdownNow();
        producer.close(Duration.ofSeconds(5));
    }
}
