package io.tidemark.testing.bench.producers;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.Pause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Clients that were there before the load. In each round a thread writes a record without idempotence, commits a
 * transaction, and reads both.
 */
final class Bystander implements AutoCloseable {
    private static final String TOPIC = "bystander";
    private static final int PAUSE_MS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final KafkaProducer<String, String> plain;
    private final KafkaProducer<String, String> transactional;
    private final KafkaConsumer<String, String> consumer;
    private final Thread thread = new Thread(this::run, TOPIC);
    private volatile boolean isStopped;
    private long longestRoundNanos;
    private int errors;

    /** Returns after the first round, which is not measured. */
    Bystander(String bootstrapServers) throws Exception {
        CreatedTopics.createUnreplicated(bootstrapServers, TOPIC);
        plain = producer(bootstrapServers, ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, "false");
        transactional = producer(bootstrapServers, ProducerConfig.TRANSACTIONAL_ID_CONFIG, TOPIC);
        consumer = new KafkaConsumer<>(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest"), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
        transactional.initTransactions();
        round();
        thread.setDaemon(true);
        thread.start();
    }

    private static KafkaProducer<String, String> producer(String bootstrapServers, String key, String value) {
        return new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers, key, value),
                new StringSerializer(), new StringSerializer());
    }

    private void run() {
        try {
            while (!isStopped) {
                Pause.ms(PAUSE_MS);
                long since = System.nanoTime();
                round();
                longestRoundNanos = Math.max(longestRoundNanos, System.nanoTime() - since);
            }
        } catch (ExecutionException | InterruptedException | KafkaException e) {
            System.err.println("The bystander failed: " + e);
            errors++;
        }
    }

    private void round() throws ExecutionException, InterruptedException {
        plain.send(new ProducerRecord<>(TOPIC, "plain")).get();
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>(TOPIC, "transactional")).get();
        transactional.commitTransaction();
        for (int read = 0; read < 2;) {
            int count = consumer.poll(PATIENCE).count();
            if (count == 0)
                throw new KafkaException("No record arrived within " + PATIENCE);
            read += count;
        }
    }

    /** Valid once it is closed. */
    double longestRoundMs() {
        return longestRoundNanos / 1e6;
    }

    /** Valid once it is closed. The first error ends the rounds. */
    int errors() {
        return errors;
    }

    @Override
    public void close() {
        isStopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        plain.close();
        transactional.close();
        consumer.close();
    }
}
