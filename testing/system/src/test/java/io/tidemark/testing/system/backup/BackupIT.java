package io.tidemark.testing.system.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.InProcessCommand;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.TieredCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Backs three nodes up into a directory. The tests share them, and the last one kills one. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupIT {
    private static final Path LAUNCHER = Path.of(System.getProperty("tidemark.home", ""), "bin", "tidemark");
    private static final String SETTINGS = TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS + """
            backup.interval.ms=0
            backup.passphrase=the passphrase of the test
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
            super.users=User:ANONYMOUS
            remote.log.storage.system.enable=true
            remote.log.manager.task.interval.ms=200
            log.retention.check.interval.ms=200
            log.cleaner.backoff.ms=200
            """;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition TIERED = new TopicPartition("tiered", 0);
    private static final List<String> TOPICS = List.of("orders", "tiered", "table", "emptied");
    private static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
            new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));

    private Path home;
    private TidemarkCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        home = directory;
        cluster = nodes("original", 3, "log.retention.hours=1000\n");
        cluster.startAll();
        admin = adminOf(cluster);
        admin.createTopics(
                List.of(new NewTopic("orders", 2, (short) 3), new NewTopic("emptied", 1, (short) 3),
                        new NewTopic(Tellers.TOPIC, Tellers.PARTITIONS, (short) 3),
                        new NewTopic("tiered", 1, (short) 3).configs(Map.of("remote.storage.enable", "true",
                                "segment.bytes", "1048576", "local.retention.bytes", "1")),
                        new NewTopic("table", 1, (short) 3)
                                .configs(Map.of("cleanup.policy", "compact", "segment.bytes", "1048576"))))
                .all().get();
        for (String each : TOPICS)
            write(each, 500);
        admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(23), new TopicPartition("emptied", 0),
                RecordsToDelete.beforeOffset(500))).all().get();
        TieredCluster.await("records are only in remote storage",
                () -> offset(admin, TIERED, OffsetSpec.earliestLocal()) > 0);
        TieredCluster.await("the table is compacted", () -> lines(cluster, "table").size() < 500);
    }

    @AfterAll
    void stop() {
        cluster.close();
        admin.close(Duration.ZERO);
    }

    @Test
    @Order(1)
    void aPointAmongRunningTransactionsTearsNone() throws Exception {
        Map<String, Long> commitsBefore = new LinkedHashMap<>();
        try (Tellers tellers = new Tellers(cluster.bootstrapServers())) {
            for (int i = 0; i < 3; i++) {
                tellers.awaitMoreCommits();
                long commits = tellers.commits();
                commitsBefore.put(create().path("point").asText(), commits);
            }
        }
        for (var point : commitsBefore.entrySet()) {
            String copy = "transfers-" + point.getKey();
            InProcessCommand.run(cluster, "backup", "restore", "--point", point.getKey(), "--topic",
                    Tellers.TOPIC, "--as", copy);
            assertThat(Tellers.assertWhole(cluster.bootstrapServers(), admin, copy))
                    .isGreaterThanOrEqualTo(point.getValue());
            admin.deleteTopics(List.of(copy)).all().get();
        }
    }

    @Test
    @Order(2)
    void aSmallerClusterGetsRecordsOffsetsAndSettingsAndOnlyReadsTheBackup() throws Exception {
        addSettingsAndOffsets();
        create();
        List<Path> objects = objects();
        try (TidemarkCluster target = nodes("target", 1, ""); Admin restored = adminOf(target)) {
            target.startAll();
            InProcessCommand.run(target, "backup", "restore", "--dry-run");
            assertThat(restored.listTopics().names().get()).isEmpty();
            InProcessCommand.run(target, "backup", "restore", "--topic", "emptied");

            assertThat(Command
                    .in(home, LAUNCHER.toString(), "backup", "restore", "-b", target.bootstrapServers())
                    .output()).contains("Restored 4 topics");

            for (String each : List.of("orders", "tiered", Tellers.TOPIC))
                assertThat(lines(target, each)).isNotEmpty().isEqualTo(lines(cluster, each));
            assertThat(lines(target, "table").reversed().subList(0, 10))
                    .isEqualTo(lines(cluster, "table").reversed().subList(0, 10));
            assertThat(offset(restored, new TopicPartition("emptied", 0), OffsetSpec.earliest()))
                    .isEqualTo(500);
            assertSettingsAndOffsets(restored);
            assertThat(backup(target, "restore").out()).contains("Restored 0 topics");
        }
        assertThat(objects()).isEqualTo(objects);
        assertThat(backup(cluster, "restore").err()).contains("only into an empty one");
        for (Path each : objects)
            assertThat(Files.readString(each, StandardCharsets.ISO_8859_1).contains("a-scram-user"))
                    .isFalse();
    }

    private void addSettingsAndOffsets() throws Exception {
        admin.alterConsumerGroupOffsets("billing",
                Map.of(ORDERS, new OffsetAndMetadata(77, "note"), TIERED, new OffsetAndMetadata(9_999))).all()
                .get();
        admin.alterShareGroupOffsets("jobs", Map.of(ORDERS, 55L)).all().get();
        admin.createAcls(List.of(ACL)).all().get();
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("a-scram-user",
                new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096), "secret"))).all().get();
        admin.alterClientQuotas(
                List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "ann")),
                        List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_000.0)))))
                .all().get();
    }

    private static void assertSettingsAndOffsets(Admin restored) throws Exception {
        assertThat(restored.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get())
                .isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(77, "note"), TIERED,
                        new OffsetAndMetadata(500)));
        assertThat(restored.listShareGroupOffsets(Map.of("jobs", new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo("jobs").get())
                .hasEntrySatisfying(ORDERS, info -> assertThat(info.startOffset()).isEqualTo(55));
        assertThat(restored.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(ACL);
        assertThat(restored.describeUserScramCredentials().users().get()).containsExactly("a-scram-user");
        assertThat(restored.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
                .containsValue(Map.of("producer_byte_rate", 1_000.0));
        assertThat(restored.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "tiered")))
                .all().get().values())
                .flatMap(each -> each.entries().stream().map(entry -> entry.name() + "=" + entry.value())
                        .toList())
                .contains("remote.storage.enable=true", "retention.ms=3600000000");
    }

    @Test
    @Order(3)
    void aMissingObjectIsNamedAndTheRestoreContinuesOnceItIsBack() throws Exception {
        create();
        List<Path> earlier = objects();
        write("orders", 250);
        List<String> records = lines(cluster, "orders");
        String time = Instant.ofEpochMilli(create().path("timeMs").asLong()).toString();
        Path lost = objects().stream().filter(each -> !earlier.contains(each))
                .max(Comparator.comparingLong(each -> each.toFile().length())).orElseThrow();
        write("orders", 1);
        create();
        Files.move(lost, home.resolve("lost"));

        for (Command.Ended each : List.of(backup(cluster, "verify"),
                backup(cluster, "restore", "--at", time, "--topic", "orders", "--as", "copy"))) {
            assertThat(each.exitCode()).isOne();
            assertThat(each.err()).contains(lost.getFileName() + " is missing");
        }
        assertThat(backup(cluster, "status").out()).contains("1 topic unfinished",
                lost.getFileName() + " is missing");
        assertThatThrownBy(() -> write("copy", 1)).hasMessageContaining("read-only");

        Files.move(home.resolve("lost"), lost);
        InProcessCommand.run(cluster, "backup", "restore", "--topic", "orders", "--as", "copy", "--config",
                "retention.ms=-1");
        assertThat(backup(cluster, "restore", "--at", time, "--topic", "orders", "--as", "copy", "--config",
                "retention.ms=-1").exitCode()).isZero();
        assertThat(backup(cluster, "restore", "--at", time, "--topic", "orders", "--as", "copy", "--config",
                "retention.ms=5").err()).contains("--config has no effect on copy");
        assertThat(lines(cluster, "copy")).isEqualTo(records);
        write("copy", 1);
        assertThat(backup(cluster, "restore", "--topic", "orders").err()).contains("orders exists");
    }

    @Test
    @Order(4)
    void damageThatAVerificationFindsIsShownUntilTheNextPointHasReplacedIt() throws Exception {
        List<Path> earlier = objects();
        write("orders", 500);
        create();
        Path damaged = objects().stream().filter(each -> !earlier.contains(each))
                .max(Comparator.comparingLong(each -> each.toFile().length())).orElseThrow();
        Files.write(damaged, new byte[(int) Files.size(damaged)]);

        assertThat(backup(cluster, "verify").exitCode()).isOne();
        assertThat(backup(cluster, "status").exitCode()).isOne();
        assertThat(InProcessCommand.execute(cluster, "cluster", "status").out())
                .contains("The backup is damaged");

        assertThat(backup(cluster, "create").err()).contains(damaged.getFileName() + " is damaged");
        InProcessCommand.run(cluster, "backup", "verify");
        InProcessCommand.run(cluster, "backup", "status");
    }

    @Test
    @Order(4)
    void aRestoreIsRefusedIfItsNewNameHasFurtherReaders() throws Exception {
        create();
        AclBinding wider = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "public-", PatternType.PREFIXED),
                new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.ALLOW));
        admin.createAcls(List.of(wider)).all().get();

        InProcessCommand.await(cluster, ended -> ended.err().contains("read public-orders who may not read"),
                "backup", "restore", "--topic", "orders", "--as", "public-orders", "--dry-run");

        admin.deleteAcls(List.of(wider.toFilter())).all().get();
        eventually("backup", "restore", "--topic", "orders", "--as", "public-orders", "--dry-run");
    }

    @Test
    @Order(4)
    void aRestoreIsRefusedIfRetentionWouldDeleteItsRecords() throws Exception {
        create();
        Command.Ended refused = backup(cluster, "restore", "--topic", "orders", "--as", "expired", "--config",
                "retention.ms=1", "--config", "retention.from.arrival.enable=false");
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("--config retention.ms=-1", "--allow-expiry");
        assertThat(admin.listTopics().names().get()).doesNotContain("expired");

        InProcessCommand.run(cluster, "backup", "restore", "--topic", "orders", "--as", "expired", "--config",
                "retention.ms=1", "--config", "retention.from.arrival.enable=false", "--allow-expiry",
                "--dry-run");
    }

    @Test
    @Order(4)
    void aNewPointOfNearlyExpiredRecordsIsRefusedUnlessRetentionCountsFromArrival() throws Exception {
        admin.createTopics(List.of(new NewTopic("aged", 1, (short) 3))).all().get();
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()),
                new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("aged", 0,
                    System.currentTimeMillis() - Duration.ofHours(999).toMillis(), "key", "value")).get();
        }
        create();

        assertThat(backup(cluster, "restore", "--topic", "aged", "--as", "old", "--config",
                "retention.from.arrival.enable=false").err()).contains("--allow-expiry");
        InProcessCommand.run(cluster, "backup", "restore", "--topic", "aged", "--as", "old", "--dry-run");
    }

    @Test
    @Order(5)
    void aPointSucceedsWhileTopicsAreCreatedAndDeleted() throws Exception {
        var point = CompletableFuture.supplyAsync(() -> backup(cluster, "create"));
        for (int i = 0; !point.isDone(); i++) {
            admin.createTopics(List.of(new NewTopic("scratch-" + i, Map.of(0, List.of(2))))).all().get();
            if (i >= 10)
                admin.deleteTopics(List.of("scratch-" + (i - 10))).all().get();
        }
        assertThat(point.get().exitCode()).as("%s", point.get()).isZero();
        InProcessCommand.run(cluster, "backup", "verify");
    }

    @Test
    @Order(5)
    void aPointSucceedsWhileTopicsAreUndeletedAndGrow() throws Exception {
        admin.createTopics(List.of(new NewTopic("growing", Map.of(0, List.of(2))),
                new NewTopic("returning", Map.of(0, List.of(2))))).all().get();
        write("returning", 1);
        try (ExecutorService threads = Executors.newFixedThreadPool(2)) {
            var point = threads.submit(this::create);
            var undeletes = threads.submit(() -> {
                while (!point.isDone()) {
                    admin.deleteTopics(List.of("returning")).all().get();
                    eventually("topics", "undelete", "returning");
                }
                return null;
            });
            for (int count = 2; !point.isDone(); count++)
                admin.createPartitions(
                        Map.of("growing", NewPartitions.increaseTo(count, List.of(List.of(2))))).all().get();
            undeletes.get();
            InProcessCommand.run(cluster, "backup", "verify", "--point", point.get().path("point").asText());
        }
        admin.deleteTopics(List.of("growing", "returning")).all().get();
    }

    @Test
    @Order(6)
    void aDirectoryThatHasLostAllPointsGetsANewHistoryOnlyOnRequest() throws Exception {
        create();
        Files.move(home.resolve("backup/points"), home.resolve("unmounted"));

        assertThat(backup(cluster, "create").err()).contains("mount its file system");
        assertThat(InProcessCommand.execute(cluster, "cluster", "status").out())
                .contains("The backup is failing");

        InProcessCommand.run(cluster, "backup", "create", "--full");
        assertThat(backup(cluster, "status").out()).contains("the store lacked its newest point");
    }

    @Test
    @Order(7)
    void anOfflinePartitionFailsThePointAndNewLeadersContinueTheCopies() throws Exception {
        admin.createTopics(List.of(new NewTopic("single", Map.of(0, List.of(1))))).all().get();
        write("single", 3);
        create();
        cluster.process(1).terminate();

        InProcessCommand.await(cluster, ended -> ended.err().contains("single-0 has no leader"), "backup",
                "create");
        assertThat(backup(cluster, "status").exitCode()).isOne();

        admin.deleteTopics(List.of("single")).all().get();
        JsonNode point = create();
        assertThat(point.path("uploadedBytes").asLong()).isLessThan(point.path("bytes").asLong() / 2);
        InProcessCommand.run(cluster, "backup", "verify");
        InProcessCommand.run(cluster, "backup", "restore", "--topic", "single");
        assertThat(lines(cluster, "single")).hasSize(3);
        assertThat(backup(cluster, "list").out()).contains(point.path("point").asText());
    }

    /** Without node 1 the topic is below its minimal ISR, which keeps the marker above the high watermark. */
    @Test
    @Order(8)
    void aPointWaitsForTheMarkerOfATransactionThatADeletionHasInterrupted() throws Exception {
        admin.createTopics(List.of(new NewTopic("debits", Map.of(0, List.of(2, 1)))
                .configs(Map.of("min.insync.replicas", "1")))).all().get();
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(),
                        "transactional.id", "interrupted"),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("debits", "debit")).get();
            producer.send(new ProducerRecord<>("single", "credit")).get();
            eventually("configs", "set", "--topic", "debits", "min.insync.replicas=2");
            admin.deleteTopics(List.of("debits")).all().get();
            create(); // both brokers now have the deletion
            producer.commitTransaction();
        }
        TieredCluster.await("the transaction is complete",
                () -> admin.describeTransactions(List.of("interrupted"))
                        .description("interrupted").get().state() == TransactionState.COMPLETE_COMMIT);
        eventually("topics", "undelete", "debits");

        var point = CompletableFuture.supplyAsync(() -> backup(cluster, "create"));
        point.thenApply(_ -> true).completeOnTimeout(false, 1, TimeUnit.SECONDS).get();
        eventually("configs", "set", "--topic", "debits", "min.insync.replicas=1");
        assertThat(point.get().exitCode()).as("%s", point.get()).isZero();

        InProcessCommand.run(cluster, "backup", "restore", "--topic", "debits", "--as", "saved-debits");
        assertThat(lines(cluster, "saved-debits")).hasSize(1);
    }

    @Test
    @Order(9)
    void aFailingStoreIsRelievedAndACopyOfTheDisksKeepsApart() throws Exception {
        Path store = Files.createDirectory(home.resolve("own-backup"));
        try (TidemarkCluster node = TidemarkCluster.create(home.resolve("alone"), LAUNCHER, 1,
                TidemarkCluster.PATIENT + TidemarkCluster.FEW_PARTITIONS
                        + "backup.interval.ms=0\nbackup.retention.ms=2000\nbackup.url=" + store.toUri())) {
            node.startAll();
            InProcessCommand.run(node, "topics", "create", "t");
            InProcessCommand.await(node, ended -> ended.exitCode() == 0, "backup", "create");
            String history = createOn(node).path("point").asText().split("-", -1)[0];
            Path points = store.resolve("points/" + history);

            // A file in the place of its folder fails the next point, as a full store does.
            Path obstacle = Files.createFile(store.resolve("data/" + history + "/000000000003"));
            InProcessCommand.await(node,
                    ended -> ended.exitCode() == 1 && !Files.exists(points.resolve("000000000001")),
                    "backup", "create");
            InProcessCommand.run(node, "backup", "verify");
            Files.delete(obstacle);
            assertThat(InProcessCommand.execute(node, "backup", "expire").out())
                    .contains("Deleted 0 restore points", history + "-2");
            assertThat(store.resolve("retention/" + history + "/000000000002-2000")).exists();

            node.process(1).terminate();
            Path origin = node.logDirectory(1).resolve("backup.origin");
            Files.move(Files.copy(origin, home.resolve("origin")), origin,
                    StandardCopyOption.REPLACE_EXISTING);
            node.start(1);
            InProcessCommand.await(node, ended -> ended.err().contains("deletes no point"), "backup",
                    "expire");
            InProcessCommand.await(node, ended -> ended.exitCode() == 0, "backup", "create");

            assertThat(createOn(node).path("point").asText()).endsWith("-2").doesNotContain(history);
            assertThat(InProcessCommand.execute(node, "cluster", "status").out()).contains("new history");
            assertThat(points.toFile().list()).containsExactly("000000000002");
        }
    }

    /** Repeats a command until it succeeds, since the broker that it asks may lack the last change. */
    private void eventually(String... words) throws InterruptedException {
        InProcessCommand.await(cluster, ended -> ended.exitCode() == 0, words);
    }

    private TidemarkCluster nodes(String name, int count, String settings) throws IOException {
        return TidemarkCluster.create(home.resolve(name), LAUNCHER, count, SETTINGS + settings
                + "backup.url=" + Files.createDirectories(home.resolve("backup")).toUri()
                + "\nremote.log.storage.url="
                + Files.createDirectories(home.resolve(name + "-tier")).toUri());
    }

    private static Admin adminOf(TidemarkCluster nodes) {
        return Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()));
    }

    private static Command.Ended backup(TidemarkCluster nodes, String... words) {
        return InProcessCommand.execute(nodes,
                Stream.concat(Stream.of("backup"), Stream.of(words)).toArray(String[]::new));
    }

    private JsonNode create() throws IOException {
        return createOn(cluster);
    }

    private static JsonNode createOn(TidemarkCluster nodes) throws IOException {
        Command.Ended created = backup(nodes, "create", "--json");
        assertThat(created.exitCode()).as("%s", created).isZero();
        return new ObjectMapper().readTree(created.out());
    }

    private List<Path> objects() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("backup"))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static List<String> lines(TidemarkCluster nodes, String topic) {
        return StableRecords.lines(nodes.bootstrapServers(), topic);
    }

    private static long offset(Admin of, TopicPartition partition, OffsetSpec which) throws Exception {
        return of.listOffsets(Map.of(partition, which)).partitionResult(partition).get().offset();
    }

    /** Writes records of 10 kB to partition 0. */
    private void write(String topic, int count) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers(), "batch.size",
                        100_000),
                new StringSerializer(), new StringSerializer())) {
            for (var sent : IntStream.range(0, count)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(topic, 0, "key-" + i % 10,
                            i + "x".repeat(10_000), new RecordHeaders().add("empty", null))))
                    .toList())
                sent.get();
        }
    }
}
