package io.tidemark.deploy.adopt;

import static io.tidemark.deploy.adopt.StoppedKafkaNode.DIRECTORIES;
import static io.tidemark.deploy.adopt.StoppedKafkaNode.METADATA;
import static io.tidemark.deploy.adopt.StoppedKafkaNode.ORDERS;
import static io.tidemark.deploy.adopt.StoppedKafkaNode.SEGMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.controller.call.ActiveController;
import io.tidemark.controller.identity.ControllerHandshake;
import io.tidemark.controller.identity.ControllerIdentity;
import io.tidemark.controller.identity.HelloHandler;
import io.tidemark.controller.identity.KnownControllers;
import io.tidemark.controller.identity.MetadataLogDirectory;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.KafkaDirectories;
import io.tidemark.replication.directory.KafkaDirectory;
import io.tidemark.replication.directory.KafkaLogs;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdoptionTest {
    private final StoppedKafkaNode one = new StoppedKafkaNode(1, 1);
    private final StoppedKafkaNode two = new StoppedKafkaNode(2, 2);
    private final StoppedKafkaNode three = new StoppedKafkaNode(3, 3);
    private final List<StoppedKafkaNode> nodes = List.of(one, two, three);
    private final ReportFolder reports = new ReportFolder(new SimulatedDisk(0), Path.of("/reports"));

    AdoptionTest() throws IOException {}

    private void prepareAll() throws Exception {
        for (StoppedKafkaNode each : nodes)
            each.adoption().prepare(reports);
    }

    private ClusterImage adoptAll() throws Exception {
        prepareAll();
        for (StoppedKafkaNode each : nodes)
            each.adoption().adopt(reports, false);
        assertThat(one.firstImage()).isEqualTo(two.firstImage()).isEqualTo(three.firstImage());
        return one.firstImage();
    }

    private static PartitionImage orders(ClusterImage image) {
        return Objects.requireNonNull(image.topics().partition(KafkaHistory.ORDERS, 0));
    }

    private void assertRefused(ThrowingCallable step, String reason) throws Exception {
        Map<Path, ByteBuffer> before = one.files();
        assertThatThrownBy(step).isInstanceOfAny(CommandException.class, CorruptStateFileException.class)
                .hasMessageContaining(reason);
        assertThat(one.files()).isEqualTo(before);
    }

    private void assertAdoptionRefused(String reason) throws Exception {
        assertRefused(() -> one.adoption().adopt(reports, false), reason);
    }

    @Test
    void allBeginWithTheVoterOfTheLastEpochThoughAnotherLogIsLonger() throws Exception {
        two.setMetadata(new KafkaHistory().nextEpoch().config("retention.ms", "2"));
        three.setMetadata(new KafkaHistory().config("retention.ms", "3").config("segment.ms", "3"));

        assertThat(adoptAll().configs().of(ConfigResource.topic("orders")).values())
                .isEqualTo(Map.of("retention.ms", "2"));
    }

    @Test
    void idsEpochsAndKafkasFeaturesContinueAndARetiredBrokerIsDropped() throws Exception {
        one.setMetadata(new KafkaHistory().feature("share.version", 1).broker(4));

        ClusterImage image = adoptAll();

        assertThat(image.clusterId()).isEqualTo("shop");
        assertThat(image.producerIds().nextProducerId()).isEqualTo(3000);
        assertThat(image.brokers().all()).allMatch(BrokerImage::isFenced).extracting(BrokerImage::epoch)
                .containsExactly(101L, 102L, 103L);
        assertThat(orders(image).leaderEpoch()).isEqualTo(5);
        assertThat(image.configs().of(ConfigResource.CLUSTER_DEFAULT).value("min.insync.replicas")).isNull();
        assertThat(image.features().level("group.version")).isOne();
        assertThat(image.features().level("share.version")).isOne();
        assertThat(image.features().level("transaction.version")).isZero();
    }

    @Test
    void onlyTheLongestLogsOfIsrAndElrMayLead() throws Exception {
        one.setMetadata(new KafkaHistory().isr(2).eligible(3));
        one.setRecords(4, 30);
        three.setRecords(4, 11);

        PartitionImage partition = orders(adoptAll());

        assertThat(partition.isr().toList()).isEmpty();
        assertThat(partition.eligibleLeaderReplicas().toList()).containsExactly(3);
        assertThat(partition.lastKnownLeader()).isEqualTo(3);
    }

    @Test
    void aLeaderThatLostItsTailAndALongerLogOfAnEarlierEpochMayNotLead() throws Exception {
        one.disk.truncateExternally(ORDERS.resolve(SEGMENT), 70);
        three.setRecords(3, 30);

        assertThat(orders(adoptAll()).eligibleLeaderReplicas().toList()).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {21, 25})
    void onlyScramUsersOfKafka3CauseAWarning(int version) throws Exception {
        assertThat(one.adoption().check().warnings()).isEmpty();
        one.setMetadata(new KafkaHistory().feature("metadata.version", version).add(11, 0,
                out -> out.compactString("ann").int8(1).compactString("salt").compactString("stored")
                        .compactString("server").int32(4096).varint(0)));

        assertThat(one.adoption().check().warnings()).hasSize(version == 21 ? 1 : 0)
                .allMatch(each -> each.contains("librdkafka before 2.6.1"));
    }

    @Test
    void aclsWithoutAnAuthorizerCauseAWarning() throws Exception {
        one.setMetadata(new KafkaHistory().acl(1, "*"));

        assertThat(one.adoption().check().warnings()).singleElement().asString()
                .contains("authorizer.class.name");
    }

    /** A disk lists a symbolic link as a file. */
    @Test
    void aPartitionThatIsNoDirectoryIsRefused() throws Exception {
        one.write(Path.of("/data/1/orders-1"), "");

        assertRefused(one.adoption()::check, "symbolic link");
    }

    @Test
    void aMissingFolderOfReportsNamesTheSkippedStep() throws Exception {
        assertAdoptionRefused("first run this command with --prepare");
    }

    @Test
    void onlyCompletedTransactionsCount() throws Exception {
        one.setMetadata(new KafkaHistory().withoutFields(23).config("segment.ms", "1").withoutFields(25)
                .withoutFields(23).config("retention.ms", "2").withoutFields(24).withoutFields(23)
                .config("flush.ms", "3"));

        assertThat(adoptAll().configs().of(ConfigResource.topic("orders")).values())
                .containsOnlyKeys("retention.ms");
    }

    @Test
    void whatKafkaHasRemovedStaysRemoved() throws Exception {
        ByteBuffer key = ByteBuffer.allocate(32);
        one.setMetadata(new KafkaHistory().config("message.format.version", "3.0")
                .config("message.format.version", null)
                .acl(1, "*").add(19, 0, out -> out.uuid(new Uuid(3, 1)).varint(0))
                .add(11, 0,
                        out -> out.compactString("ann").int8(1).compactBytes(key.duplicate())
                                .compactBytes(key.duplicate())
                                .compactBytes(key.duplicate()).int32(4096).varint(0))
                .add(22, 0, out -> out.compactString("ann").int8(1).varint(0))
                .isr(1).eligible(2).add(28, 0, out -> out.compactString("").varint(0)));

        ClusterImage image = adoptAll();

        assertThat(image.access()).isEqualTo(ClusterImage.EMPTY.access());
        assertThat(orders(image).eligibleLeaderReplicas().toList()).containsExactly(1);
    }

    static Stream<Arguments> unsupported() {
        return Stream.of(arguments("record type 77", new KafkaHistory().withoutFields(77)),
                arguments("version 1 of record type 2", new KafkaHistory().add(2, 1, out -> out)),
                arguments("tag 9", new KafkaHistory().change(9, 1)),
                arguments("exceeds the remaining",
                        new KafkaHistory().add(2, 0, out -> out.varint(Integer.MAX_VALUE))),
                arguments("metadata.version is 20", new KafkaHistory().feature("metadata.version", 20)),
                arguments("metadata.version is 34", new KafkaHistory().feature("metadata.version", 34)),
                arguments("feature transaction.version",
                        new KafkaHistory().feature("transaction.version", 3)),
                arguments("ZooKeeper", new KafkaHistory().add(21, 0, out -> out.int8(1).varint(0))),
                arguments("being reassigned", new KafkaHistory().change(4, 3)),
                arguments("remote storage", new KafkaHistory().config("remote.storage.enable", "true")),
                arguments("first broker that starts",
                        new KafkaHistory().config("unclean.leader.election.enable", "true")),
                arguments("message.colour", new KafkaHistory().config("message.colour", "red")),
                arguments("segment.bytes", new KafkaHistory().config("segment.bytes", "14")),
                arguments("192.0.2.0/24", new KafkaHistory().acl(1, "192.0.2.0/24")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unsupported")
    void unsupportedMetadataIsRefusedBeforeAnyChange(String reason, KafkaHistory history) throws Exception {
        one.setMetadata(history);

        assertRefused(one.adoption()::check, reason);
        assertRefused(() -> one.adoption().prepare(reports), reason);
    }

    @Test
    void logsThatCannotBeContinuedAreRefused() throws Exception {
        one.write(ORDERS.resolve(SEGMENT + ".swap"), "");
        one.disk.createDirectories(Path.of("/data/1/orders-0." + "a".repeat(32) + "-future"));
        new AtomicFile(one.disk, ORDERS.resolve(SEGMENT))
                .write(MemoryRecords.withRecords((byte) 1, Compression.NONE, new SimpleRecord(new byte[1]))
                        .buffer());

        assertRefused(() -> one.adoption().prepare(reports), "unfinished compaction");
        for (String reason : List.of("being moved", "before Kafka 0.11"))
            assertRefused(one.adoption()::check, reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"message.format.version", "message.downconversion.enable",
        "message.timestamp.difference.max.ms"})
    void aConfigThatKafka4HasRemovedIsDroppedWithANotice(String key) throws Exception {
        one.setMetadata(new KafkaHistory().config(key, "3").config("retention.ms", "2"));
        assertThat(one.adoption().check().warnings()).singleElement().asString().contains(key, "orders");
        assertThat(adoptAll().configs().of(ConfigResource.topic("orders")).values())
                .containsOnlyKeys("retention.ms");
    }

    private static ByteBuffer batch(long offset, int epoch) {
        return MemoryRecords.withRecords(offset, Compression.NONE, epoch, new SimpleRecord(new byte[1]))
                .buffer();
    }

    private void setSegment(long baseOffset, ByteBuffer... batches) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(1_000);
        Stream.of(batches).forEach(all::put);
        new AtomicFile(one.disk, ORDERS.resolve("%020d.log".formatted(baseOffset))).write(all.flip());
    }

    static Stream<Arguments> unreadable() {
        ByteBuffer old = MemoryRecords.withRecords((byte) 1, 11L, Compression.NONE, TimestampType.CREATE_TIME,
                new SimpleRecord(new byte[1])).buffer();
        return Stream.of(arguments("before Kafka 0.11 at offset 11", old),
                arguments("go back at offset 11", batch(11, 3)),
                arguments("go back at offset 10", batch(10, 4)),
                arguments("contradict its leader-epoch-checkpoint", batch(11, 57)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unreadable")
    void aBatchInsideALogThatWouldCountAsDamageIsRefused(String reason, ByteBuffer batch) throws Exception {
        setSegment(10, batch(10, 4), batch);
        assertRefused(one.adoption()::check, reason);
        assertRefused(() -> one.adoption().prepare(reports), reason);
    }

    @Test
    void aDamagedSegmentIsRefusedOnceKafkaHasFlushedIt() throws Exception {
        setSegment(0, batch(0, 4), batch(1, 4).limit(65));
        setSegment(10, batch(10, 4));
        Path recoveryPoints = ORDERS.resolveSibling("recovery-point-offset-checkpoint");
        one.write(recoveryPoints, "0\n1\norders 0 9\n");
        one.adoption().check();

        one.write(recoveryPoints, "0\n1\norders 0 10\n");
        assertRefused(one.adoption()::check, "is damaged from offset 1 to 9");
        assertRefused(() -> one.adoption().prepare(reports), "is damaged from offset 1 to 9");
    }

    @Test
    void restoredSegmentsWithoutLaterRecordsAreRefused() throws Exception {
        one.setRecords(57, 10);
        one.write(ORDERS.resolve("leader-epoch-checkpoint"), "0\n1\n4 10\n");
        assertRefused(one.adoption()::check, "leader epoch 57");
    }

    @Test
    void deletedEpochsAndAPreallocatedEndAreAccepted() throws Exception {
        setSegment(0, batch(0, -1), batch(1, 2), batch(2, 4), batch(3, 4), ByteBuffer.allocate(200));
        one.write(ORDERS.resolve("leader-epoch-checkpoint"), "0\n1\n4 3\n");
        one.adoption().prepare(reports);
        assertThat(one.files()).doesNotContainKey(ORDERS.resolve("copied-gaps"));
        assertThat(one.progress).as("small logs need no progress").isEmpty();
    }

    @Test
    void theScanReportsItsProgress() throws Exception {
        assertThat(new KafkaLogs(one.disk, DIRECTORIES.getLast()).scan(100, one.progress::add)).isEmpty();
        assertThat(one.progress).containsExactly("Checked 0 MiB, up to log 1 of 1 in /data/2");
    }

    @Test
    void theGapsOfKafkasCleanerAreMarkedUntilTheAdoptionIsUndone() throws Exception {
        setSegment(0);
        setSegment(9, batch(9, 4));
        assertRefused(() -> one.adoption().prepare(reports), "before it had flushed the gap at offset 0");

        one.write(Path.of("/data/2/cleaner-offset-checkpoint"), "0\n1\norders 0 9\n");
        Map<Path, ByteBuffer> original = one.files();
        adoptAll();
        assertThat(one.files()).containsKey(ORDERS.resolve("copied-gaps"));
        one.adoption().undo(false);
        assertThat(one.files()).isEqualTo(original);
    }

    @Test
    void aTornEndOfTheMetadataIsIgnoredAndEarlierDamageIsRefused() throws Exception {
        Path segment = METADATA.resolve(SEGMENT);
        long end = one.adoption().check().endOffset();
        one.disk.truncateExternally(segment, one.disk.size(segment) - 3);
        assertThat(one.adoption().check().endOffset()).isEqualTo(end - 1);

        one.disk.flipBit(segment, 8 * 200);
        assertRefused(one.adoption()::check, "is damaged");
    }

    @Test
    void aRunningNodeCanOnlyBeChecked() throws Exception {
        try (Disk.Lock _ = one.disk.tryLock(Path.of("/data/2/.lock"))) {
            assertThat(one.adoption().check().partitions()).isOne();
            assertRefused(() -> one.adoption().prepare(reports), "is in use");
        }
    }

    @Test
    void dryRunsChangeNothing() throws Exception {
        prepareAll();
        Map<Path, ByteBuffer> before = one.files();

        one.adoption().check();
        one.adoption().adopt(reports, true);
        one.adoption().undo(true);

        assertThat(one.files()).isEqualTo(before);
    }

    @Test
    void aForgottenNodeOrDirectoryIsRefused() throws Exception {
        assertRefused(() -> one.adoption().adopt(null, false), "nodes [2, 3] are missing");
        one.adoption().prepare(reports);
        two.adoption().prepare(reports);
        assertAdoptionRefused("nodes [3] are missing");

        three.settings = "log.dirs=/data/1";
        three.adoption().prepare(reports);
        assertAdoptionRefused("Broker 3 reports the log directories");
    }

    @Test
    void aDamagedReportIsRefused() throws Exception {
        prepareAll();
        ((SimulatedDisk) reports.disk()).flipBit(reports.path().resolve("node-2.report"), 500);

        assertAdoptionRefused("checksum");
    }

    @ParameterizedTest
    @CsvSource({"'', , 0, ", "'', 1, 1, ", "'', 1, 0, 1", "'', 2, 1, 2", "min.insync.replicas=1, , 0, 1",
        "min.insync.replicas=1, 1, 1, 1", "min.insync.replicas=1, 2, 0, 2"})
    void minInsyncReplicasContinuesOnlyIfTheOperatorHasSetIt(String inFiles, @Nullable String stored,
            int eligibleReplicasLevel, @Nullable String adopted) throws Exception {
        List.of(one, two, three).forEach(each -> each.settings = inFiles);
        KafkaHistory history = new KafkaHistory().nextEpoch().configOfBrokers("min.insync.replicas", stored);
        one.setMetadata(eligibleReplicasLevel == 0 ? history
                : history.feature("eligible.leader.replicas.version", eligibleReplicasLevel));

        assertThat(adoptAll().configs().of(ConfigResource.CLUSTER_DEFAULT).value("min.insync.replicas"))
                .isEqualTo(adopted);
    }

    @Test
    void differentMinInsyncReplicasAreRefused() throws Exception {
        two.settings = "min.insync.replicas=2";
        prepareAll();

        assertAdoptionRefused("[1, 2] of min.insync.replicas");
    }

    @Test
    void metadataThatIsOlderThanTheRecordsIsRefused() throws Exception {
        two.setRecords(5, 10);
        prepareAll();

        assertAdoptionRefused("from leader epoch 5");
    }

    @Test
    void aPartitionWithoutACompleteReplicaIsRefused() throws Exception {
        two.setMetadata(new KafkaHistory().isr());
        prepareAll();

        assertAdoptionRefused("No broker has a replica of orders-0");
    }

    @Test
    void afterKafkaHasRunAgainOldReportsAndTheControllersAdoptedFromThemAreRefused() throws Exception {
        adoptAll();
        assertThat(refusalOfHello(two, 2)).isEmpty();
        one.adoption().undo(false);
        one.setMetadata(new KafkaHistory().nextEpoch().isr(1));
        assertAdoptionRefused("no report of node 1 that matches");

        one.adoption().prepare(reports);
        one.adoption().adopt(reports, false);
        assertThat(refusalOfHello(two, 2)).contains("adopted from different reports");

        two.adoption().adopt(reports, false);
        assertThat(refusalOfHello(two, 2)).isEmpty();
    }

    private String refusalOfHello(StoppedKafkaNode caller, int id) throws Exception {
        return new HelloHandler(identity(one, 1), List::of)
                .handle(new ControllerHandshake(identity(caller, id), new KnownControllers(),
                        () -> ClusterImage.EMPTY).hello(),
                        ClusterImage.EMPTY, ActiveController.getDefaultInstance())
                .getRefusal();
    }

    private static ControllerIdentity identity(StoppedKafkaNode node, int id) throws Exception {
        return new ControllerIdentity(VoterFile.open(node.disk, METADATA, id, SystemRandomness.INSTANCE),
                node.disk, METADATA,
                MetadataLogDirectory.of(node.adoption().config(), node.disk), Runnable::run,
                IllegalStateException::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/data/2/.tidemark_epoch",
        "/data/1/__cluster_metadata-0/00000000000000000002.log"})
    void noStepIsRepeatedAfterTidemarkHasRun(Path trace) throws Exception {
        adoptAll();
        one.write(trace, "1");

        assertRefused(() -> one.adoption().prepare(reports), "Tidemark has run");
        assertAdoptionRefused("Tidemark has run");
        assertRefused(() -> one.adoption().undo(false), "Tidemark has run");
    }

    private interface Step {
        void run(Adoption adoption) throws Exception;
    }

    @ParameterizedTest
    @EnumSource
    void afterACrashInAnyOperationNoProgramStartsWithAPartAndTheStepCanBeRepeated(CrashKind kind)
            throws Exception {
        Map<Path, ByteBuffer> original = one.files();
        Map<Path, ByteBuffer> kafkasLog = one.files(METADATA);
        adoptAll();
        List<Step> steps = List.of(each -> each.prepare(reports), each -> each.adopt(reports, false),
                each -> each.adopt(reports, false), each -> each.undo(false));
        int crashes = 0;
        for (int operation = 1; crashes == operation - 1; operation++) {
            StoppedKafkaNode node = new StoppedKafkaNode(1, operation);
            Adoption adoption = node.adoption();
            node.disk.faults().crashInNext(operation, kind);
            for (Step step : steps) {
                Throwable failure = catchThrowable(() -> step.run(adoption));
                assertThat(failure != null).as("%s", failure).isEqualTo(node.disk.isCrashed());
                if (failure == null)
                    continue;
                crashes++;
                node.disk.restart();
                if (KafkaDirectory.read(node.disk, DIRECTORIES.getFirst())
                        .stage() == KafkaDirectory.Stage.UNTOUCHED)
                    assertThat(node.files(METADATA)).isEqualTo(kafkasLog);
                if (KafkaDirectories.refusal(node.disk, DIRECTORIES).isEmpty())
                    assertThat(node.files()).isEqualTo(one.files());
                step.run(adoption);
                if (steps.subList(1, 3).contains(step))
                    assertThat(node.files()).isEqualTo(one.files());
            }
            node.disk.faults().heal();
            assertThat(node.files()).isEqualTo(original);
        }
        assertThat(crashes).isGreaterThan(100);
    }
}
