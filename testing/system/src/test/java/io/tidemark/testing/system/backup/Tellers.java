package io.tidemark.testing.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.TieredCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Moves money between accounts in different partitions until it is closed. Each transaction also commits its number,
 * and the offset after its last record, for the teller's group.
 */
final class Tellers implements AutoCloseable {
    static final String TOPIC = "transfers";
    static final int PARTITIONS = 6;

    private static final int TELLERS = 3;
    private static final int ACCOUNTS = 60;
    private static final int ABORT_ONE_IN = 10;

    private final String servers;
    private final ExecutorService threads = Executors.newFixedThreadPool(TELLERS);
    private final AtomicLong commits = new AtomicLong();
    private volatile boolean isClosed;

    Tellers(String servers) {
        this.servers = servers;
        IntStream.range(0, TELLERS).forEach(each -> threads.execute(() -> work("teller-" + each)));
    }

    /** How many commits were acknowledged so far. */
    long commits() {
        return commits.get();
    }

    void awaitMoreCommits() throws Exception {
        long wanted = commits() + 5 * TELLERS;
        TieredCluster.await("transfers are committed", () -> commits() >= wanted);
    }

    private void work(String teller) {
        Random random = new Random(teller.hashCode());
        long number = 0;
        while (!isClosed) {
            var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", servers,
                    "transactional.id", teller,
                    "request.timeout.ms", 3_000, "delivery.timeout.ms", 10_000, "max.block.ms", 10_000),
                    new StringSerializer(), new StringSerializer());
            try {
                producer.initTransactions();
                while (!isClosed)
                    transfer(producer, teller, ++number, random);
            } catch (KafkaException | ExecutionException | InterruptedException | IllegalStateException _) {
                // The next producer fences this one, which decides its transaction.
            } finally {
                producer.close(Duration.ZERO);
            }
        }
    }

    @SuppressWarnings("removal") // No consumer supplies the group's metadata.
    private void transfer(KafkaProducer<String, String> producer, String teller, long number, Random random)
            throws ExecutionException, InterruptedException {
        int from = random.nextInt(ACCOUNTS);
        int to = (from + 1 + random.nextInt(PARTITIONS - 1)) % ACCOUNTS;
        int amount = 1 + random.nextInt(1_000);
        producer.beginTransaction();
        producer.send(entry(from, teller, number, -amount)).get();
        RecordMetadata last = producer.send(entry(to, teller, number, amount)).get();
        producer.sendOffsetsToTransaction(Map.of(new TopicPartition(TOPIC, last.partition()),
                new OffsetAndMetadata(last.offset() + 1, Long.toString(number))),
                new ConsumerGroupMetadata(teller));
        if (random.nextInt(ABORT_ONE_IN) == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            commits.incrementAndGet();
        }
    }

    private static ProducerRecord<String, String> entry(int account, String teller, long number, int amount) {
        return new ProducerRecord<>(TOPIC, account % PARTITIONS, "account-" + account,
                teller + " " + number + " " + amount);
    }

    /** Asserts that each transfer is whole, and each group exactly at its last ones. Returns the number of transfers. */
    static long assertWhole(String servers, Admin admin, String topic) throws Exception {
        Map<String, Long> sums = new HashMap<>();
        Map<String, Map<TopicPartition, OffsetAndMetadata>> expected = new HashMap<>();
        for (ConsumerRecord<String, String> each : StableRecords.of(servers, topic)) {
            String[] words = each.value().split(" ", -1);
            long amount = Long.parseLong(words[2]);
            sums.merge(words[0] + " " + words[1], amount, Long::sum);
            if (amount > 0)
                expected.computeIfAbsent(words[0], _ -> new HashMap<>()).put(
                        new TopicPartition(topic, each.partition()),
                        new OffsetAndMetadata(each.offset() + 1, words[1]));
        }
        assertThat(sums.entrySet()).as("torn transfers").noneMatch(each -> each.getValue() != 0);
        for (int i = 0; i < TELLERS; i++) {
            String teller = "teller-" + i;
            Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>(
                    admin.listConsumerGroupOffsets(teller).partitionsToOffsetAndMetadata().get());
            committed.keySet().removeIf(each -> !each.topic().equals(topic));
            assertThat(committed).as("the offsets of %s", teller)
                    .isEqualTo(expected.getOrDefault(teller, Map.of()));
        }
        return sums.size();
    }

    @Override
    public void close() {
        isClosed = true;
        threads.close();
    }
}
