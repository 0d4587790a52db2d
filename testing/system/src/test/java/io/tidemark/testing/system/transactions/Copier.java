package io.tidemark.testing.system.transactions;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Copies a topic to another one exactly once: each transaction contains the copies and the consumed offsets. After an
 * error it continues from the last commit. Has a thread of its own.
 */
final class Copier implements AutoCloseable {
    static final String GROUP = "copiers";
    private static final int POLL_MS = 100;
    /** One in this many transactions is aborted deliberately. */
    private static final int ABORT_INTERVAL = 7;
    private static final int MAX_RECORDS = 50;

    private final String servers;
    private final String name;
    private final String from;
    private final String to;
    private final AtomicInteger committed = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final Thread thread;
    private volatile boolean isStopped;

    Copier(String servers, String name, String from, String to) {
        this.servers = servers;
        this.name = name;
        this.from = from;
        this.to = to;
        thread = Thread.ofPlatform().name(name).start(this::run);
    }

    private void run() {
        while (!isStopped) {
            try (KafkaConsumer<String, String> consumer = consumer();
                    KafkaProducer<String, String> producer = producer()) {
                producer.initTransactions();
                consumer.subscribe(List.of(from));
                while (!isStopped)
                    copy(consumer, producer);
            } catch (WakeupException stopped) {
                return;
            } catch (KafkaException restarted) {
                failed.incrementAndGet();
            }
        }
    }

    private KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers,
                ConsumerConfig.GROUP_ID_CONFIG, GROUP, ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest", ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                MAX_RECORDS, ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, 6_000), new StringDeserializer(),
                new StringDeserializer());
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers,
                ProducerConfig.TRANSACTIONAL_ID_CONFIG, name, ProducerConfig.LINGER_MS_CONFIG, 0),
                new StringSerializer(), new StringSerializer());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // If a record fails, the commit fails.
    private void copy(KafkaConsumer<String, String> consumer, KafkaProducer<String, String> producer) {
        ConsumerRecords<String, String> read = consumer.poll(Duration.ofMillis(POLL_MS));
        if (read.isEmpty())
            return;
        producer.beginTransaction();
        for (ConsumerRecord<String, String> each : read)
            producer.send(new ProducerRecord<>(to, each.value(), each.value()));
        producer.sendOffsetsToTransaction(ends(read), consumer.groupMetadata());
        if (committed.incrementAndGet() % ABORT_INTERVAL == 0) {
            producer.abortTransaction();
            seekToCommitted(consumer, read.partitions());
        } else {
            producer.commitTransaction();
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> ends(ConsumerRecords<String, String> read) {
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        for (TopicPartition each : read.partitions())
            ends.put(each, new OffsetAndMetadata(read.records(each).getLast().offset() + 1));
        return ends;
    }

    private static void seekToCommitted(KafkaConsumer<String, String> consumer,
            Collection<TopicPartition> partitions) {
        consumer.committed(Set.copyOf(partitions)).forEach((partition, offset) -> {
            if (offset == null)
                consumer.seekToBeginning(List.of(partition));
            else
                consumer.seek(partition, offset.offset());
        });
    }

    /** Reports the number of transactions, and how often the copier started over. */
    String summary() {
        return name + ": " + committed + " transactions, restarted " + failed + " times";
    }

    @Override
    public void close() {
        isStopped = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
