package io.tidemark.testing.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Restores parts of a backup on one node: some topics, up to a time, and around damage. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PartialRestoreIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");

    private Path store;
    private TidemarkCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        store = Files.createDirectories(home.resolve("backup"));
        cluster = TidemarkCluster.create(home.resolve("node"), LAUNCHER, 1, TidemarkCluster.PATIENT
                + TidemarkCluster.FEW_PARTITIONS + "backup.interval.ms=0\nbackup.url=" + store.toUri());
        cluster.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    void stop() {
        cluster.close();
        admin.close(Duration.ZERO);
    }

    @Test
    @Order(1)
    void restoringNothingIsNoSuccess() {
        InProcessCommand.run(cluster, "backup", "create");

        assertThat(restore(1, "--skip-secrets").err()).contains("has no topics");
        assertThat(restore(1, "--topics", "none.*").err()).contains("no topic whose whole name matches");
    }

    @Test
    @Order(2)
    void aRestoreUpToATimeTearsNoTransactionAndLowersTheOffsets() throws Exception {
        admin.createTopics(List.of(new NewTopic(Tellers.TOPIC, Tellers.PARTITIONS, (short) 1))).all().get();
        long commitsBefore;
        Instant time;
        try (Tellers tellers = new Tellers(cluster.bootstrapServers())) {
            tellers.awaitMoreCommits();
            InProcessCommand.run(cluster, "backup", "create");
            commitsBefore = tellers.commits();
            tellers.awaitMoreCommits();
            time = Instant.ofEpochMilli(System.currentTimeMillis());
            tellers.awaitMoreCommits();
        }
        String[] words = {"--topic", Tellers.TOPIC, "--as", "then", "--until", time.toString()};
        assertThat(restore(1, words).err()).contains("tidemark backup create");
        InProcessCommand.run(cluster, "backup", "create");
        restore(0, words);

        List<ConsumerRecord<String, String>> records = StableRecords.of(cluster.bootstrapServers(), "then");
        assertThat(records).allMatch(each -> each.timestamp() <= time.toEpochMilli());
        Map<String, Long> sums = records.stream().map(each -> each.value().split(" ", -1)).collect(Collectors
                .groupingBy(each -> each[0] + " " + each[1],
                        Collectors.summingLong(each -> Long.parseLong(each[2]))));
        assertThat(sums.values()).containsOnly(0L).hasSizeGreaterThan((int) commitsBefore);
        assertOffsetsWithinLogs("teller-0", "then");
        assertThat(restore(0, words).out()).contains("an earlier run has finished");
        assertThat(restore(1, "--topic", Tellers.TOPIC, "--as", "then").err()).contains("then exists");
    }

    @Test
    @Order(3)
    void aTimeDoesNotMistakeANewTopicForTheDeletedOne() throws Exception {
        admin.createTopics(List.of(new NewTopic("twice", 1, (short) 1))).all().get();
        InProcessCommand.run(cluster, "backup", "create");
        String time = Instant.ofEpochMilli(System.currentTimeMillis()).toString();
        admin.deleteTopics(List.of("twice")).all().get();
        admin.createTopics(List.of(new NewTopic("twice", 1, (short) 1))).all().get();
        InProcessCommand.run(cluster, "backup", "create");

        assertThat(restore(1, "--topic", "twice", "--as", "once", "--until", time).err())
                .contains("deleted between the two points: twice");
        assertThat(admin.listTopics().names().get()).doesNotContain("once");
    }

    private void assertOffsetsWithinLogs(String group, String topic) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>(
                admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
        offsets.keySet().removeIf(each -> !each.topic().equals(topic));
        assertThat(offsets).isNotEmpty();
        for (var each : offsets.entrySet())
            assertThat(each.getValue().offset())
                    .isLessThanOrEqualTo(admin.listOffsets(Map.of(each.getKey(), OffsetSpec.latest()))
                            .partitionResult(each.getKey()).get().offset());
    }

    @Test
    @Order(3)
    void aShortRetentionHoldsUpNoOtherTopic() throws Exception {
        admin.createTopics(
                List.of(new NewTopic("log-short", 1, (short) 1).configs(
                        Map.of("retention.ms", "3600000", "retention.from.arrival.enable", "false")),
                        new NewTopic("log-long", 1, (short) 1)))
                .all().get();
        try (var producer = producer(Map.of())) {
            for (String topic : List.of("log-short", "log-long"))
                producer.send(
                        new ProducerRecord<>(topic, 0, System.currentTimeMillis() - 3_400_000, "k", "v"))
                        .get();
        }
        InProcessCommand.run(cluster, "backup", "create");

        assertThat(restore(1, "--topics", "log-.*", "--as", "a.*").err()).contains("a.log-short are so old");
        assertThat(values("a.log-long")).hasSize(1);
        restore(0, "--topics", "log-.*", "--as", "b.*", "--keep-expiring");
        assertThat(List.of(retentionOf("b.log-short"), retentionOf("b.log-long"))).containsExactly("-1",
                "604800000");
    }

    private String retentionOf(String topic) throws Exception {
        return admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic))).all()
                .get()
                .values().iterator().next().get("retention.ms").value();
    }

    @Test
    @Order(4)
    void damageStopsOneTopicUntilItIsSkipped() throws Exception {
        admin.createTopics(List.of(new NewTopic("shop-damaged", 1, (short) 1),
                new NewTopic("shop-intact", 1, (short) 1)))
                .all().get();
        writeAnAbortBetweenTwoPoints();
        String[] words = {"--topics", "shop-.*", "--as", "*-copy"};

        assertThat(restore(1, words).err()).contains("shop-damaged-copy-0 lacks the offsets 1 to 2",
                "--skip-damaged");
        try (var producer = producer(Map.of())) {
            producer.send(new ProducerRecord<>("shop-intact-copy", "writable")).get();
        }
        Command.Ended status = InProcessCommand.execute(cluster, "cluster", "status");
        assertThat(status.exitCode()).isOne();
        assertThat(status.out()).contains("shop-damaged-copy read-only");

        String[] skipping = Stream.concat(Stream.of(words), Stream.of("--skip-damaged"))
                .toArray(String[]::new);
        assertThat(restore(1, skipping).err()).contains("lacks the offsets 1 to 2", "are aborted");
        assertThat(values("shop-damaged-copy")).containsExactly("committed");
        assertThat(InProcessCommand.execute(cluster, "cluster", "status").out()).doesNotContain("read-only");
        assertThat(restore(1, words).err()).contains("shop-damaged-copy with gaps");
    }

    @Test
    @Order(5)
    void aDryRunNamesKnownDamageUntilTheObjectIsBack() throws Exception {
        Path object = backUpOneRecord("returned");
        byte[] content = Files.readAllBytes(object);
        Files.delete(object);
        InProcessCommand.execute(cluster, "backup", "verify");

        assertThat(restore(1, "--topic", "returned", "--as", "planned", "--dry-run").err())
                .contains("planned-0 lacks the offsets 0 to 0", "--skip-damaged");
        restore(0, "--topic", "log-long", "--as", "planned", "--dry-run", "--allow-expiry");
        Files.write(object, content);
        restore(0, "--topic", "returned", "--as", "planned", "--dry-run");
    }

    @Test
    @Order(6)
    void damageThatARestoreHasFoundIsForgottenOnceThePointIsIntact() throws Exception {
        Path object = backUpOneRecord("mislaid");
        byte[] content = Files.readAllBytes(object);
        Files.delete(object);
        String advice = restore(1, "--topic", "mislaid", "--as", "found").err();
        Files.write(object, content);
        restore(0, "--topic", "mislaid", "--as", "found");
        InProcessCommand.run(cluster, "backup", "verify");

        assertThat(InProcessCommand.execute(cluster, "backup", "status").out())
                .doesNotContain(object.getFileName().toString());
        assertThat(advice).contains("another point");
    }

    /** Returns the object with the record. It is too large to share that with the lists of the point. */
    private Path backUpOneRecord(String topic) throws Exception {
        admin.createTopics(
                List.of(new NewTopic(topic, 1, (short) 1).configs(Map.of("max.message.bytes", "4000000"))))
                .all().get();
        try (var producer = producer(Map.of("max.request.size", 4_000_000))) {
            producer.send(new ProducerRecord<>(topic, "only in " + topic + " ".repeat(3_000_000))).get();
        }
        InProcessCommand.run(cluster, "backup", "create");
        return objectsWith("only in " + topic).getFirst();
    }

    private List<Path> objectsWith(String text) throws Exception {
        List<Path> objects = new ArrayList<>();
        try (Stream<Path> files = Files.walk(store)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(each, StandardCharsets.ISO_8859_1).contains(text))
                    objects.add(each);
            }
        }
        return objects;
    }

    /** Each point gets an extent of its own, and the store loses the one with the abort marker. */
    private void writeAnAbortBetweenTwoPoints() throws Exception {
        try (var producer = producer(Map.of("transactional.id", "shop"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("shop-damaged", "aborted")).get();
            InProcessCommand.run(cluster, "backup", "create");
            producer.send(new ProducerRecord<>("shop-damaged", "in the lost object")).get();
            producer.abortTransaction();
            assertThat(values("shop-damaged")).isEmpty();
            InProcessCommand.run(cluster, "backup", "create");
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("shop-damaged", "committed")).get();
            producer.commitTransaction();
        }
        InProcessCommand.run(cluster, "backup", "create");
        for (Path each : objectsWith("in the lost object"))
            Files.delete(each);
    }

    private Command.Ended restore(int exitCode, String... words) {
        Command.Ended ended = InProcessCommand.execute(cluster,
                Stream.concat(Stream.of("backup", "restore"), Stream.of(words)).toArray(String[]::new));
        assertThat(ended.exitCode()).as("%s", ended).isEqualTo(exitCode);
        return ended;
    }

    private List<String> values(String topic) {
        return StableRecords.of(cluster.bootstrapServers(), topic).stream().map(ConsumerRecord::value)
                .toList();
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> configs = new HashMap<>(more);
        configs.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
    }
}
