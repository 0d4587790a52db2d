package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.InvalidCommitOffsetSizeException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what Kafka's clients see when the budgets of offsets and groups are full. */
class GroupBudgetsIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final TopicPartition PARTITION = new TopicPartition("events", 0);
    private static final int MAX_GROUPS = 20;
    private static final int PATIENCE_S = 60;
    private static final String SETTINGS = TidemarkCluster.PATIENT + """
            offsets.topic.num.partitions=1
            transaction.state.log.num.partitions=1
            group.initial.rebalance.delay.ms=0
            memory.budget.offsets.bytes=1000
            memory.budget.groups.bytes=8000
            """;

    @TempDir
    Path directory;

    private String servers = "";

    @Test
    void newGroupsAreRefusedAndAnExistingOneGoesOn() throws Exception {
        try (TidemarkCluster cluster = TidemarkCluster.create(directory, LAUNCHER, 1, SETTINGS)) {
            cluster.startAll();
            servers = cluster.bootstrapServers();
            CreatedTopics.createUnreplicated(servers, PARTITION.topic());
            try (var first = consumer("old", "classic")) {
                join(first);
                first.commitSync(offset(1));

                assertThatThrownBy(this::addOffsets).isInstanceOf(InvalidCommitOffsetSizeException.class);
                assertThatThrownBy(() -> addGroups("classic"))
                        .isInstanceOf(GroupMaxSizeReachedException.class);
                assertThatThrownBy(() -> addGroups("consumer"))
                        .isInstanceOf(GroupMaxSizeReachedException.class)
                        .hasMessageContaining("memory.budget.groups.bytes");
                first.commitSync(offset(2));
            }
            try (var restarted = consumer("old", "classic")) {
                join(restarted);
                assertThat(restarted.committed(Set.of(PARTITION))).isEqualTo(offset(2));
                commitInTransactions(restarted.groupMetadata());
                assertThat(restarted.committed(Set.of(PARTITION))).isEqualTo(offset(3));
            }
        }
    }

    private void addOffsets() {
        for (int i = 0; i < MAX_GROUPS; i++) {
            try (var consumer = consumer("offsets-" + i, "classic")) {
                consumer.commitSync(offset(0));
            }
        }
    }

    /** A group stays after its member has left. Its long id makes it take the room of several. */
    private void addGroups(String protocol) {
        for (int i = 0; i < MAX_GROUPS; i++) {
            try (var consumer = consumer(protocol.repeat(100) + i, protocol)) {
                join(consumer);
            }
        }
    }

    /** The same producer goes on after it has aborted the transaction that was refused. */
    private void commitInTransactions(ConsumerGroupMetadata existing) {
        try (var producer = new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers,
                ProducerConfig.TRANSACTIONAL_ID_CONFIG, "copier"), new StringSerializer(),
                new StringSerializer());
                var other = consumer("new", "classic")) {
            producer.initTransactions();
            producer.beginTransaction();
            assertThatThrownBy(() -> producer.sendOffsetsToTransaction(offset(0), other.groupMetadata()))
                    .isInstanceOf(TransactionAbortableException.class);
            producer.abortTransaction();

            producer.beginTransaction();
            producer.sendOffsetsToTransaction(offset(3), existing);
            producer.commitTransaction();
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> offset(long offset) {
        return Map.of(PARTITION, new OffsetAndMetadata(offset));
    }

    private static void join(KafkaConsumer<String, String> consumer) {
        consumer.subscribe(List.of(PARTITION.topic()));
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (consumer.assignment().isEmpty() && System.nanoTime() < deadline)
            consumer.poll(Duration.ofMillis(20));
        assertThat(consumer.assignment()).containsExactly(PARTITION);
    }

    private KafkaConsumer<String, String> consumer(String group, String protocol) {
        return new KafkaConsumer<>(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers,
                ConsumerConfig.GROUP_ID_CONFIG, group, ConsumerConfig.GROUP_PROTOCOL_CONFIG, protocol,
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false, ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, 20),
                new StringDeserializer(), new StringDeserializer());
    }
}
