package io.tidemark.broker.transaction.state;

import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.call;
import static io.tidemark.broker.coordinator.KafkaCoordinatorClasses.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.coordinator.KafkaCoordinatorClasses;
import io.tidemark.sim.SeededRandomness;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.pcollections.PSortedSet;

/**
 * Compares random transactions with Apache Kafka's own classes: the encoding has the same bytes, and decodes the same.
 */
class KafkaPeerTransactionsTest {
    private static final int SEEDS = 300;
    private static final String GENERATED = "coordinator.transaction.generated.";
    private static final List<String> TOPICS = List.of("a", "b.c", "__consumer_offsets");

    private final TransactionLogFormat format = new TransactionLogFormat();

    @Test
    void transactionsAreByteForByteKafkas() {
        for (long seed = 0; seed < SEEDS; seed++) {
            StoredTransaction stored = random(new SeededRandomness(seed));
            TransactionRecord record = new TransactionRecord("id-" + seed, stored);
            ByteBuffer value = Objects.requireNonNull(format.value(record));
            assertThat(value).as("seed %d", seed).isEqualTo(KafkaCoordinatorClasses.bytes(kafkas(stored), 1));
            ByteBuffer key = KafkaCoordinatorClasses.bytes(
                    call(instance(GENERATED + "TransactionLogKey"), "setTransactionalId", "id-" + seed), 0);
            assertThat(format.key(record)).isEqualTo(key);
            assertThat(format.read(key, value)).as("seed %d", seed).isEqualTo(record);
            assertThat(format.read(key, null)).isEqualTo(new TransactionRecord("id-" + seed, null));
        }
    }

    private static StoredTransaction random(SeededRandomness random) {
        TransactionState state = TransactionState.of((byte) random.nextInt(6));
        PSortedSet<TopicPartition> partitions = StoredTransaction.NO_PARTITIONS;
        for (int left = state == TransactionState.EMPTY ? 0 : random.nextInt(6); left > 0; left--)
            partitions = partitions.plus(
                    new TopicPartition(TOPICS.get(random.nextInt(TOPICS.size())), random.nextInt(50)));
        StoredProducer producer = new StoredProducer(random.nextInt(1_000), (short) random.nextInt(1_000),
                StoredProducer.NO_EPOCH, random.nextInt(3) - 1, random.nextInt(3) - 1);
        return new StoredTransaction(producer, random.nextInt(90_000), (short) random.nextInt(3), state,
                partitions, random.nextInt(100) - 1, random.nextLong() >>> 1);
    }

    /** Kafka's message with the fields of our transaction. */
    private static Object kafkas(StoredTransaction stored) {
        Object value = instance(GENERATED + "TransactionLogValue");
        call(value, "setProducerId", stored.producer().id());
        call(value, "setPreviousProducerId", stored.producer().previousId());
        call(value, "setNextProducerId", stored.producer().nextId());
        call(value, "setProducerEpoch", stored.producer().epoch());
        call(value, "setTransactionTimeoutMs", stored.timeoutMs());
        call(value, "setTransactionStatus", stored.state().number());
        call(value, "setTransactionLastUpdateTimestampMs", stored.updatedMs());
        call(value, "setTransactionStartTimestampMs", stored.startMs());
        call(value, "setClientTransactionVersion", stored.version());
        List<Object> topics = new ArrayList<>();
        for (String topic : stored.partitions().stream().map(TopicPartition::topic).distinct().toList()) {
            Object schema = instance(GENERATED + "TransactionLogValue$PartitionsSchema");
            call(schema, "setTopic", topic);
            call(schema, "setPartitionIds", stored.partitions().stream()
                    .filter(each -> each.topic().equals(topic)).map(TopicPartition::partition).toList());
            topics.add(schema);
        }
        call(value, "setTransactionPartitions", stored.state() == TransactionState.EMPTY ? null : topics);
        return value;
    }

    @Test
    void recordsOfOlderVersionsAreRead() {
        StoredTransaction stored = new StoredTransaction(
                new StoredProducer(7, (short) 2, StoredProducer.NO_EPOCH, -1, -1), 5_000, (short) 0,
                TransactionState.ONGOING, StoredTransaction.NO_PARTITIONS.plus(new TopicPartition("t", 3)), 1,
                2);
        TransactionRecord record = new TransactionRecord("id", stored);
        assertThat(format.read(format.key(record), KafkaCoordinatorClasses.bytes(kafkas(stored), 0)))
                .isEqualTo(record);
    }

    @Test
    void recordsThatAreCutShortAreDamaged() {
        TransactionRecord record = new TransactionRecord("id", random(new SeededRandomness(3)));
        ByteBuffer value = Objects.requireNonNull(format.value(record));
        for (int cut = 0; cut < value.remaining(); cut++) {
            ByteBuffer damaged = value.slice(0, cut);
            assertThatThrownBy(() -> format.read(format.key(record), damaged)).as("cut at %d", cut)
                    .isInstanceOf(RuntimeException.class);
        }
    }
}
