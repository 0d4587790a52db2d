package io.tidemark.testing.bench.quota;

import io.tidemark.testing.bench.host.LowestPriority;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Writes records as fast as the cluster takes them, on a thread of its own, until it is closed. */
final class GreedyProducer implements AutoCloseable {
    static final String CLIENT_ID = "greedy";
    private static final int RECORD_BYTES = 10_000;

    private final AtomicLong acknowledgedBytes = new AtomicLong();
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final Future<?> writing;
    private volatile boolean isClosed;

    GreedyProducer(String bootstrapServers, String topic) {
        writing = thread.submit(() -> {
            LowestPriority.set();
            write(bootstrapServers, topic);
            return null;
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void write(String bootstrapServers, String topic) {
        KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ProducerConfig.CLIENT_ID_CONFIG, CLIENT_ID, ProducerConfig.ACKS_CONFIG, "all",
                        ProducerConfig.BATCH_SIZE_CONFIG, 100_000),
                new ByteArraySerializer(), new ByteArraySerializer());
        byte[] value = new byte[RECORD_BYTES];
        while (!isClosed)
            producer.send(new ProducerRecord<>(topic, value), (_, failure) -> {
                if (failure == null)
                    acknowledgedBytes.addAndGet(RECORD_BYTES);
            });
        producer.close(Duration.ZERO);
    }

    /** Returns the bytes of all acknowledged records. */
    long acknowledgedBytes() {
        return acknowledgedBytes.get();
    }

    @Override
    public void close() {
        isClosed = true;
        thread.close();
        writing.resultNow();
    }
}
