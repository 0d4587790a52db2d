package io.tidemark.testing.faults.ordering;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.faults.client.ClientProgress;
import io.tidemark.testing.faults.client.KcatWriter;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's producer and kcat, which each write keys of their own, in the order of their sequences. Thread-safe. */
final class QueueWriters {
    private static final String JAVA = "java";
    private static final String KCAT = "kcat";
    private static final int JAVA_KEYS = 60;
    private static final int KCAT_KEYS = 15;

    /** Records are sent in bursts, so that a batch has several of one key. */
    private static final int BURST_RECORDS = 20;
    private static final int MIN_PAUSE_MS = 200;

    /** A longer run has longer pauses, which bounds the history. */
    private static final int MAX_BURSTS = 10_000;

    private final ClusterEndpoint cluster;
    private final KcatWriter kcat;
    private final String topic;
    private final long pauseMs;
    private final Set<KeyedRecord> written = ConcurrentHashMap.newKeySet();
    private final ClientProgress progress = new ClientProgress(List.of(JAVA, KCAT));
    private volatile boolean isWriting = true;

    QueueWriters(ClusterEndpoint cluster, String topic, Duration duration) throws IOException {
        this.cluster = cluster;
        kcat = new KcatWriter(cluster.outsideServers());
        this.topic = topic;
        pauseMs = Math.max(MIN_PAUSE_MS, duration.toMillis() / MAX_BURSTS);
    }

    /** Returns a task for each writer, which runs until {@link #stop}. */
    List<Callable<Void>> tasks(long seed) {
        return List.of(() -> writeWithJava(new Random(seed)), () -> writeWithKcat(new Random(seed - 1)));
    }

    /** The producer never gives a record up, so that the log has those of each key in their order. */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback has the result.
    private Void writeWithJava(Random random) throws InterruptedException {
        Map<String, Object> settings = cluster.clientSettings(ClusterUser.ADMIN);
        settings.putAll(Map.of(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4",
                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE));
        long[] sequences = new long[JAVA_KEYS];
        KafkaProducer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(),
                new StringSerializer());
        try {
            while (isWriting) {
                for (KeyedRecord record : burst(JAVA, sequences, random))
                    producer.send(new ProducerRecord<>(topic, record.key(), record.value()), (_, failure) -> {
                        if (failure == null)
                            onWritten(JAVA, record);
                    });
                Pause.ms(pauseMs);
            }
        } finally {
            producer.close(Duration.ofSeconds(30));
        }
        return null;
    }

    /** A burst with an unknown outcome is the last of its keys, since the next one could overtake it. */
    private Void writeWithKcat(Random random) throws IOException, InterruptedException {
        for (int generation = 0; isWriting; generation++) {
            long[] sequences = new long[KCAT_KEYS];
            for (boolean isAcknowledged = true; isWriting && isAcknowledged;) {
                List<KeyedRecord> burst = burst(KCAT + "-" + generation, sequences, random);
                isAcknowledged = kcat.write(topic,
                        burst.stream().map(each -> each.key() + ":" + each.value()).toList(), Map.of());
                if (isAcknowledged)
                    burst.forEach(each -> onWritten(KCAT, each));
                // Each key gets records at the rate of the other writer's.
                Pause.ms(pauseMs * JAVA_KEYS / KCAT_KEYS);
            }
        }
        return null;
    }

    private static List<KeyedRecord> burst(String prefix, long[] sequences, Random random) {
        return Stream.generate(() -> random.nextInt(sequences.length)).limit(BURST_RECORDS)
                .map(key -> new KeyedRecord(prefix + "-" + key, sequences[key]++)).toList();
    }

    private void onWritten(String kind, KeyedRecord record) {
        written.add(record);
        progress.count(kind);
    }

    /** The records whose writes were confirmed. */
    Set<KeyedRecord> written() {
        return written;
    }

    ClientProgress progress() {
        return progress;
    }

    void stop() {
        isWriting = false;
    }
}
