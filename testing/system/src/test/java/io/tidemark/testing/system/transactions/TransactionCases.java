package io.tidemark.testing.system.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRegularExpression;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests transactions as applications use them, and the commands by which operators inspect them. */
public abstract class TransactionCases {
    private static final int PATIENCE_S = 30;
    private static final int PARTITIONS = 3;

    private static ServerCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(ServerCluster shared) {
        cluster = shared;
        admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        if (admin != null)
            admin.close();
    }

    private static void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 3))).all().get(PATIENCE_S,
                TimeUnit.SECONDS);
    }

    private static KafkaProducer<String, String> producer(String transactionalId, int timeoutMs) {
        return new KafkaProducer<>(Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId,
                ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, timeoutMs), new StringSerializer(),
                new StringSerializer());
    }

    private static KafkaProducer<String, String> producer(String transactionalId) {
        return producer(transactionalId, 60_000);
    }

    /** Sends one record to each partition. */
    @SuppressWarnings("FutureReturnValueIgnored") // The commit fails where a record does.
    private static void send(KafkaProducer<String, String> producer, String topic, String value) {
        for (int partition = 0; partition < PARTITIONS; partition++)
            producer.send(new ProducerRecord<>(topic, partition, "", value));
    }

    private static KafkaConsumer<String, String> consumer(String group, String isolation) {
        return new KafkaConsumer<>(Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                ConsumerConfig.ISOLATION_LEVEL_CONFIG, isolation, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest", ConsumerConfig.GROUP_ID_CONFIG, group), new StringDeserializer(),
                new StringDeserializer());
    }

    /** Reads to the end offset of the isolation level, and counts how often each value occurs. */
    private static Map<String, Integer> read(String topic, String isolation) {
        Map<String, Integer> read = new HashMap<>();
        try (KafkaConsumer<String, String> consumer = consumer("readers", isolation)) {
            List<TopicPartition> all = partitions(topic);
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue()))
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(200)))
                    read.merge(each.value(), 1, Integer::sum);
        }
        return read;
    }

    private static List<TopicPartition> partitions(String topic) {
        List<TopicPartition> all = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++)
            all.add(new TopicPartition(topic, partition));
        return all;
    }

    @Test
    void recordsCountTogetherOrNotAtAll() throws Exception {
        create("whole");
        try (KafkaProducer<String, String> producer = producer("whole")) {
            producer.initTransactions();
            for (int i = 0; i < 20; i++) {
                producer.beginTransaction();
                send(producer, "whole", (i % 2 == 0 ? "committed " : "aborted ") + i);
                producer.flush();
                if (i % 2 == 0)
                    producer.commitTransaction();
                else
                    producer.abortTransaction();
            }
            producer.beginTransaction();
            send(producer, "whole", "open");
            producer.flush();
            assertThat(read("whole", "read_committed")).hasSize(10).allSatisfy((value, times) -> {
                assertThat(value).startsWith("committed");
                assertThat(times).isEqualTo(PARTITIONS);
            });
            assertThat(read("whole", "read_uncommitted")).hasSize(21);
            producer.commitTransaction();
        }
        assertThat(read("whole", "read_committed")).hasSize(11).containsKey("open");
    }

    @Test
    void offsetsCountWithTheRecordsOfTheirTransaction() throws Exception {
        create("copied");
        TopicPartition source = new TopicPartition("copied", 0);
        try (KafkaProducer<String, String> producer = producer("copier");
                KafkaConsumer<String, String> reader = consumer("copiers", "read_committed")) {
            ConsumerGroupMetadata group = reader.groupMetadata();
            producer.initTransactions();
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(source, new OffsetAndMetadata(5)), group);
            producer.abortTransaction();
            assertThat(committed()).doesNotContainKey(source);
            producer.beginTransaction();
            producer.sendOffsetsToTransaction(Map.of(source, new OffsetAndMetadata(7)), group);
            send(producer, "copied", "copy");
            assertThat(committed()).doesNotContainKey(source);
            producer.commitTransaction();
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!committed().containsKey(source)) {
            assertThat(System.nanoTime()).isLessThan(end);
            Pause.ms(20);
        }
        assertThat(committed().get(source).offset()).isEqualTo(7);
    }

    private static Map<TopicPartition, OffsetAndMetadata> committed() throws Exception {
        return admin.listConsumerGroupOffsets("copiers").partitionsToOffsetAndMetadata().get(PATIENCE_S,
                TimeUnit.SECONDS);
    }

    @Test
    void aProducerTakesTheIdOfAnotherAndAbortsWhatThatLeftOpen() throws Exception {
        create("fenced");
        try (KafkaProducer<String, String> old = producer("one-at-a-time");
                KafkaProducer<String, String> next = producer("one-at-a-time")) {
            old.initTransactions();
            old.beginTransaction();
            send(old, "fenced", "left open");
            old.flush();
            next.initTransactions();
            next.beginTransaction();
            send(next, "fenced", "next");
            next.commitTransaction();
            assertThatThrownBy(() -> {
                send(old, "fenced", "late");
                old.commitTransaction();
            }).isInstanceOf(KafkaException.class);
        }
        assertThat(read("fenced", "read_committed")).containsOnlyKeys("next");
    }

    @Test
    void aTransactionThatNobodyEndsIsSeenAndAborted() throws Exception {
        create("forgotten");
        TopicPartition partition = new TopicPartition("forgotten", 0);
        try (KafkaProducer<String, String> producer = producer("forgetful")) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("forgotten", 0, "", "left open")).get(PATIENCE_S,
                    TimeUnit.SECONDS);
            TransactionDescription open = admin.describeTransactions(List.of("forgetful"))
                    .description("forgetful")
                    .get(PATIENCE_S, TimeUnit.SECONDS);
            assertThat(open.state()).isEqualTo(TransactionState.ONGOING);
            assertThat(open.topicPartitions()).containsExactly(partition);
            assertThat(admin.listTransactions().all().get(PATIENCE_S, TimeUnit.SECONDS))
                    .anyMatch(each -> each.transactionalId().equals("forgetful"));

            ProducerState state = admin.describeProducers(List.of(partition)).partitionResult(partition)
                    .get(PATIENCE_S, TimeUnit.SECONDS).activeProducers().getFirst();
            admin.abortTransaction(new AbortTransactionSpec(partition, state.producerId(),
                    (short) state.producerEpoch(), state.coordinatorEpoch().orElse(0))).all()
                    .get(PATIENCE_S, TimeUnit.SECONDS);
            assertThat(read("forgotten", "read_committed")).isEmpty();
        }
    }

    @Test
    void aPatternSelectsWholeIdsUnlessItIsTooComplex() throws Exception {
        try (KafkaProducer<String, String> producer = producer("listed-1")) {
            producer.initTransactions();
        }

        assertThat(list("listed-\\d")).containsExactly("listed-1");
        assertThat(list("listed")).isEmpty();
        assertThatThrownBy(() -> list("((a{1000}){1000}){1000}"))
                .hasCauseInstanceOf(InvalidRegularExpression.class);
    }

    private static List<String> list(String pattern) throws Exception {
        return admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern(pattern))
                .all()
                .get(PATIENCE_S, TimeUnit.SECONDS).stream().map(TransactionListing::transactionalId).toList();
    }

    @Test
    void aTransactionThatTakesTooLongIsAborted() throws Exception {
        create("slow");
        try (KafkaProducer<String, String> producer = producer("slow", 1_000)) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "slow", "too late");
            producer.flush();
            Pause.ms(2_000);
            assertThatThrownBy(producer::commitTransaction).isInstanceOf(KafkaException.class);
        }
        assertThat(read("slow", "read_committed")).isEmpty();
    }
}
