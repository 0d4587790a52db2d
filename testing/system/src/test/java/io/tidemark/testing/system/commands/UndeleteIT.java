package io.tidemark.testing.system.commands;

import static io.tidemark.testing.cluster.TieredCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.PreferredLeaders;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One topic is deleted and undeleted again and again: under clients, amid transactions, and with a broker away. */
class UndeleteIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final int PARTITIONS = 3;
    private static final Duration POLL = Duration.ofMillis(50);

    private final List<AutoCloseable> clients = new ArrayList<>();
    /** The committed values of the topic. */
    private final List<String> written = new ArrayList<>();
    private TidemarkCluster cluster;
    private Admin admin;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        cluster = TidemarkCluster.create(directory, LAUNCHER, 3,
                TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS + """
                        auto.create.topics.enable=false
                        group.initial.rebalance.delay.ms=0
                        group.consumer.min.heartbeat.interval.ms=300
                        group.consumer.heartbeat.interval.ms=300
                        share.coordinator.state.topic.prune.interval.ms=200
                        """);
        admin = Admin.create(settings(Map.of()));
        clients.add(admin);
        cluster.startAll();
    }

    @AfterEach
    void stop() throws Exception {
        try {
            for (AutoCloseable each : clients)
                each.close();
        } finally {
            cluster.close();
        }
    }

    @Test
    void aTopicReturnsWithAllThatItHadUntilItIsPurged() throws Exception {
        run("topics create orders --partitions 3 --replicas 3");
        runningGroupsContinueAtTheirRecords();
        transactionsEndAsTheyDidElsewhere();
        aBrokerMissesThatTheTopicReturnsBesideItsSuccessor();
        aProtectedTopicStays();
        aBrokerMissesThePurge();
    }

    private void runningGroupsContinueAtTheirRecords() throws Exception {
        Producer<String, String> producer = producer(Map.of());
        try (var classic = consumer("classic"); var newer = consumer("consumer")) {
            List<KafkaConsumer<String, String>> members = List.of(classic, newer);
            members.forEach(each -> each.subscribe(List.of("orders")));
            written.addAll(send(producer, "orders", "before"));
            for (var each : members) {
                assertThat(read(each, PARTITIONS)).hasSameElementsAs(written);
                each.commitSync();
            }
            admin.alterShareGroupOffsets("queue", Map.of(new TopicPartition("orders", 0), 1L)).all().get();
            run("topics delete orders --yes");
            for (var each : members)
                await("the member loses its partitions",
                        () -> each.poll(POLL).isEmpty() && each.assignment().isEmpty());
            assertThat(offsets("classic")).isEmpty();
            assertThat(run("topics list --deleted --json")).contains("\"topic\":\"orders\"");

            run("topics undelete orders");
            List<String> later = send(producer, "orders", "after");
            written.addAll(later);
            for (var each : members)
                assertThat(read(each, PARTITIONS)).containsExactlyInAnyOrderElementsOf(later);
        }
    }

    private void transactionsEndAsTheyDidElsewhere() throws Exception {
        Producer<String, String> commits = inTransaction("commits", true);
        Producer<String, String> aborts = inTransaction("aborts", false);
        Producer<String, String> outlasts = inTransaction("outlasts", true);
        run("topics delete orders --yes");
        commits.commitTransaction();
        aborts.abortTransaction();
        awaitOpenTransactions(1);
        run("topics undelete orders");

        aborts.beginTransaction();
        written.addAll(send(aborts, "orders", "its next one"));
        aborts.commitTransaction();
        outlasts.commitTransaction();
        assertContents("orders", written);
    }

    private void aBrokerMissesThatTheTopicReturnsBesideItsSuccessor() throws Exception {
        Producer<String, String> open = inTransaction("renamed", true);
        cluster.process(3).terminate();
        run("topics delete orders --yes");
        admin.createTopics(List.of(new NewTopic("orders",
                Map.of(0, List.of(3, 1, 2), 1, List.of(1, 2, 3), 2, List.of(2, 3, 1))))).all().get();
        List<String> ofSuccessor = send(producer(Map.of()), "orders", "successor");
        admin.alterConsumerGroupOffsets("classic",
                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0))).all().get();
        assertThat(refusal("topics undelete orders")).contains("Another topic has the name");

        run("topics undelete orders --as old");
        open.commitTransaction();
        cluster.start(3);
        run("cluster status --wait 60s");
        PreferredLeaders.restore(admin);

        assertContents("old", written);
        assertContents("orders", ofSuccessor);
        assertThat(offsets("classic"))
                .isEqualTo(Map.of("orders-0", 0L, "old-0", 1L, "old-1", 1L, "old-2", 1L));
        assertThat(admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("queue").get())
                .hasEntrySatisfying(new TopicPartition("old", 0),
                        each -> assertThat(each.startOffset()).isOne());
        assertThat(logs(3)).containsExactlyInAnyOrder("orders-0", "orders-1", "orders-2", "old-0", "old-1",
                "old-2");
    }

    private void aProtectedTopicStays() throws Exception {
        run("topics alter old --config deletion.protection.enable=true");
        assertThat(refusal("topics delete old --purge --yes")).contains("is protected");
        InProcessCommand.await(cluster, each -> each.err().contains("is protected"), "records", "delete",
                "old", "--before", "1", "--dry-run");
        assertThatThrownBy(() -> admin
                .deleteRecords(Map.of(new TopicPartition("old", 0), RecordsToDelete.beforeOffset(1))).all()
                .get())
                .hasCauseInstanceOf(PolicyViolationException.class);
        run("topics alter old --config deletion.protection.enable=false");
    }

    private void aBrokerMissesThePurge() throws Exception {
        run("topics delete old --yes");
        cluster.process(3).terminate();
        assertThat(refusal("topics delete old --purge --yes")).contains("'tidemark topics purge old'");
        assertThat(refusal("topics purge old")).contains("--yes");
        run("topics purge old --yes");
        run("topics delete orders --purge --yes");
        cluster.start(3);

        for (int node : cluster.nodes())
            await("node " + node + " has erased the logs", () -> logs(node).isEmpty());
        assertThat(refusal("topics undelete old")).contains("There is no deleted topic");
    }

    private String run(String words) {
        Command.Ended ended = InProcessCommand.execute(cluster, words.split(" "));
        assertThat(ended.exitCode()).as("%s: %s", words, ended).isZero();
        return ended.out();
    }

    private String refusal(String words) {
        Command.Ended ended = InProcessCommand.execute(cluster, words.split(" "));
        assertThat(ended.exitCode()).as("%s: %s", words, ended).isOne();
        return ended.err();
    }

    private List<String> logs(int node) {
        return Command.entries(cluster.logDirectory(node)).stream().map(each -> each.getFileName().toString())
                .filter(name -> name.startsWith("orders-") || name.startsWith("old-")).toList();
    }

    private Map<String, Long> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .collect(
                        Collectors.toMap(each -> each.getKey().toString(), each -> each.getValue().offset()));
    }

    private void awaitOpenTransactions(int count) throws Exception {
        await("the other transactions are complete", () -> admin.listTransactions().all().get().stream()
                .filter(each -> !each.state().name().startsWith("COMPLETE")).count() == count);
    }

    private Producer<String, String> inTransaction(String id, boolean willCommit) throws Exception {
        Producer<String, String> producer = producer(Map.of("transactional.id", id));
        producer.initTransactions();
        producer.beginTransaction();
        List<String> values = send(producer, "orders", id);
        if (willCommit)
            written.addAll(values);
        return producer;
    }

    private static List<String> send(Producer<String, String> producer, String topic, String text)
            throws Exception {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < PARTITIONS; i++) {
            values.add(text + " " + i);
            producer.send(new ProducerRecord<>(topic, i, null, values.getLast())).get();
        }
        return values;
    }

    private void assertContents(String topic, List<String> expected) throws Exception {
        try (var reader = new KafkaConsumer<>(settings(Map.of()), new StringDeserializer(),
                new StringDeserializer())) {
            reader.assign(IntStream.range(0, PARTITIONS).mapToObj(each -> new TopicPartition(topic, each))
                    .toList());
            assertThat(read(reader, expected.size())).containsExactlyInAnyOrderElementsOf(expected);
        }
    }

    private static List<String> read(KafkaConsumer<String, String> consumer, int count) throws Exception {
        List<String> values = new ArrayList<>();
        await(count + " records arrive", () -> {
            consumer.poll(POLL).forEach(each -> values.add(each.value()));
            return values.size() >= count;
        });
        return values;
    }

    /** Its group has the name of its protocol. */
    private KafkaConsumer<String, String> consumer(String protocol) {
        return new KafkaConsumer<>(settings(Map.of("group.id", protocol, "group.protocol", protocol)),
                new StringDeserializer(), new StringDeserializer());
    }

    private Producer<String, String> producer(Map<String, Object> own) {
        Producer<String, String> producer = new KafkaProducer<>(settings(own), new StringSerializer(),
                new StringSerializer());
        clients.add(() -> producer.close(Duration.ZERO));
        return producer;
    }

    private Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "earliest",
                "enable.auto.commit", false, "isolation.level", "read_committed"));
        return all;
    }
}
