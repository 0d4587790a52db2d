package io.tidemark.testing.bench.offsets;

import io.tidemark.testing.cluster.CreatedTopics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A group of Kafka's clients that was there before the load, and must go on however full the budgets are. */
final class ExistingGroup {
    private static final String NAME = "existing";
    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final String bootstrapServers;
    private long offset;

    ExistingGroup(String bootstrapServers) throws Exception {
        this.bootstrapServers = bootstrapServers;
        CreatedTopics.createUnreplicated(bootstrapServers, NAME);
        work();
    }

    /** A new member joins, commits an offset directly and one in a transaction, and leaves. */
    void work() {
        try (KafkaConsumer<String, String> consumer = consumer();
                KafkaProducer<String, String> producer = producer()) {
            consumer.subscribe(List.of(NAME));
            long since = System.nanoTime();
            while (consumer.assignment().isEmpty()) {
                if (System.nanoTime() - since > PATIENCE_NANOS)
                    throw new AssertionError("The existing group did not rebalance");
                consumer.poll(Duration.ofMillis(20));
            }
            // Completes the OffsetFetch that poll() has begun, whose old result committed() would return.
            consumer.position(PARTITION);
            consumer.commitSync(next());
            producer.initTransactions();
            producer.beginTransaction();
            Map<TopicPartition, OffsetAndMetadata> last = next();
            producer.sendOffsetsToTransaction(last, consumer.groupMetadata());
            producer.commitTransaction();
            Map<TopicPartition, OffsetAndMetadata> found = consumer.committed(Set.of(PARTITION));
            if (!last.equals(found))
                throw new AssertionError("The existing group has " + found + " instead of " + last);
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> next() {
        return Map.of(PARTITION, new OffsetAndMetadata(++offset));
    }

    private KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ConsumerConfig.GROUP_ID_CONFIG, NAME,
                        ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false),
                new StringDeserializer(), new StringDeserializer());
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers,
                        ProducerConfig.TRANSACTIONAL_ID_CONFIG, NAME),
                new StringSerializer(), new StringSerializer());
    }
}
