package io.tidemark.testing.bench.light;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Kafka's own producer. */
final class JavaLightProducer implements LightProducer {
    private final String topic;
    private final KafkaProducer<byte[], byte[]> producer;

    JavaLightProducer(String topic, Map<String, Object> settings) {
        this.topic = topic;
        producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    public void send(int partition, byte[] key, int valueBytes, Runnable acknowledged) {
        producer.send(new ProducerRecord<>(topic, partition, key, new byte[valueBytes]), (_, failure) -> {
            if (failure == null)
                acknowledged.run();
        });
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
