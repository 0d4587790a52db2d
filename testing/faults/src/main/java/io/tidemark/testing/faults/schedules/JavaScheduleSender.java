package io.tidemark.testing.faults.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Writes with Kafka's idempotent producer. */
final class JavaScheduleSender implements ScheduleSender {
    private static final int THREADS = 48;

    private final Producer<String, String> producer;

    JavaScheduleSender(Map<String, Object> connection) {
        Map<String, Object> settings = new HashMap<>(connection);
        settings.putAll(
                Map.of("request.timeout.ms", 5_000, "delivery.timeout.ms", 20_000, "max.block.ms", 20_000));
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    @Override
    public String name() {
        return "java";
    }

    @Override
    public int threads() {
        return THREADS;
    }

    @Override
    public WriteOutcome send(String topic, String key, @Nullable String value, Map<String, String> headers)
            throws InterruptedException {
        ProducerRecord<String, String> record = new ProducerRecord<>(topic, key, value);
        headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
        try {
            producer.send(record).get();
            return WriteOutcome.ACKNOWLEDGED;
        } catch (ExecutionException unknown) {
            return WriteOutcome.UNKNOWN;
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
