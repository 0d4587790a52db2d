package io.tidemark.testing.system.migration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** The producers of {@link KafkaAging}: one with acks=1, an idempotent one, and some with overlapping transactions. */
final class AgingClients implements AutoCloseable {
    /** The last group commits its offsets in transactions. */
    static final List<String> GROUPS = IntStream.range(0, 6).mapToObj(each -> "group-" + each).toList();

    private static final int TRANSACTIONAL_IDS = 3;
    private static final int KEYS = 40;
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    private final String address;
    private final SplittableRandom random;
    private final ConsumerGroupMetadata transactionalGroup;
    private final KafkaProducer<String, String> hasty;
    private final List<KafkaProducer<String, String>> transactional = new ArrayList<>();
    private final boolean[] isOpen = new boolean[TRANSACTIONAL_IDS];

    /** The offsets after the last records that all in-sync replicas have acknowledged. */
    private final Map<TopicPartition, Long> acknowledged = new ConcurrentHashMap<>();
    private KafkaProducer<String, String> idempotent;
    private int written;

    AgingClients(String address, SplittableRandom random) {
        this.address = address;
        this.random = random;
        try (KafkaConsumer<String, String> member = TopicContents.consumer(
                Map.of("bootstrap.servers", address),
                Map.of("group.id", GROUPS.getLast()))) {
            transactionalGroup = member.groupMetadata();
        }
        hasty = producer(Map.of("acks", "1", "enable.idempotence", false));
        idempotent = producer(Map.of());
        for (int id = 0; id < TRANSACTIONAL_IDS; id++)
            transactional.add(transactionalProducer(id));
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", address, "retry.backoff.ms", 20,
                "compression.type", CODECS.get(random.nextInt(CODECS.size()))));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private KafkaProducer<String, String> transactionalProducer(int id) {
        KafkaProducer<String, String> producer = producer(
                Map.of("transactional.id", "aging-" + id, "transaction.timeout.ms", 900_000));
        producer.initTransactions();
        return producer;
    }

    long acknowledged(TopicPartition partition) {
        return acknowledged.getOrDefault(partition, 0L);
    }

    /** Returns an offset to commit for a partition, a little behind its end. */
    Map<TopicPartition, OffsetAndMetadata> position(TopicPartition partition) {
        return Map.of(partition,
                new OffsetAndMetadata(Math.max(0, acknowledged(partition) - random.nextInt(20)),
                        Optional.empty(), "after " + written));
    }

    /** Does not wait, so a leader that is killed next may be the only replica with these records. */
    @SuppressWarnings("FutureReturnValueIgnored") // These records may be lost.
    void writeHastily(AgedTopic topic) {
        records(topic).forEach(hasty::send);
    }

    void write(AgedTopic topic) {
        send(idempotent, records(topic));
        idempotent.flush();
    }

    /** The next records get another producer id and codec. */
    void replaceProducer() {
        idempotent.close();
        idempotent = producer(Map.of());
    }

    /** Writes in one of the transactions, and leaves it open. */
    void writeInTransaction(AgedTopic topic) {
        int id = random.nextInt(TRANSACTIONAL_IDS);
        List<ProducerRecord<String, String>> records = records(topic);
        Map<TopicPartition, OffsetAndMetadata> position = position(topic.partitions().getFirst());
        boolean commitsOffset = random.nextInt(4) == 0;
        inTransaction(id, () -> {
            if (!isOpen[id])
                transactional.get(id).beginTransaction();
            isOpen[id] = true;
            send(transactional.get(id), records);
            transactional.get(id).flush();
            if (commitsOffset)
                transactional.get(id).sendOffsetsToTransaction(position, transactionalGroup);
        });
    }

    void endTransaction() {
        end(random.nextInt(TRANSACTIONAL_IDS));
    }

    void endAllTransactions() {
        IntStream.range(0, TRANSACTIONAL_IDS).forEach(this::end);
    }

    /** Commits or aborts a transaction, or fences its producer. */
    private void end(int id) {
        int choice = random.nextInt(20);
        if (!isOpen[id])
            return;
        isOpen[id] = false;
        if (choice == 0)
            fence(id);
        else
            inTransaction(id, choice < 8 ? transactional.get(id)::abortTransaction
                    : transactional.get(id)::commitTransaction);
    }

    private void inTransaction(int id, Runnable action) {
        try {
            action.run();
        } catch (KafkaException duringFault) {
            System.out.println("Replacing a transactional producer after " + duringFault);
            fence(id);
        }
    }

    private void fence(int id) {
        transactional.get(id).close(Duration.ZERO);
        transactional.set(id, transactionalProducer(id));
        isOpen[id] = false;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles the result.
    private void send(KafkaProducer<String, String> producer, List<ProducerRecord<String, String>> records) {
        records.forEach(each -> producer.send(each, (stored, failure) -> {
            if (failure == null)
                acknowledged.merge(new TopicPartition(stored.topic(), stored.partition()),
                        stored.offset() + 1,
                        Math::max);
        }));
    }

    private List<ProducerRecord<String, String>> records(AgedTopic topic) {
        int partition = random.nextInt(topic.partitions().size());
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (int left = random.nextInt(1, 8); left > 0; left--) {
            // Rare keys stay in old segments, between the gaps.
            boolean isRare = topic != AgedTopic.BACKLOG && random.nextInt(10) == 0;
            String key = "key " + random.nextInt(isRare ? 20 * KEYS : KEYS);
            records.add(new ProducerRecord<>(topic.topic(), partition, key, valueOrTombstone()));
            if (topic == AgedTopic.QUEUE)
                records.add(new ProducerRecord<>(topic.topic(), partition, key, null));
        }
        return records;
    }

    private @Nullable String valueOrTombstone() {
        return random.nextInt(5) == 0 ? null : written++ + "x".repeat(random.nextInt(100));
    }

    /** Waits for the records with acks=1. */
    void flush() {
        hasty.flush();
    }

    /** Leaves open transactions as they are. */
    @Override
    public void close() {
        hasty.close(Duration.ZERO);
        idempotent.close(Duration.ZERO);
        transactional.forEach(each -> each.close(Duration.ZERO));
    }
}
