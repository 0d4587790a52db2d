package io.tidemark.deploy.recover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.broker.recovery.RecoveryFiles;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.identity.VoterFile;
import io.tidemark.controller.inspect.LoadedMetadata;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Node 1 has a controller's snapshot, and a log from a later leader epoch than that knows. */
class NodeRecoveryTest {
    private static final Path DATA = Path.of("/data");
    private static final Path LOG = DATA.resolve("__cluster_metadata-0");
    private static final Path SNAPSHOT = Path.of("snapshots/snapshot_19");
    private static final Path REPORTS = Path.of("/reports");
    private static final Set<Integer> GONE = Set.of(2, 3);

    private static final String TRANSACTIONS = "__transaction_state-0/00000000000000000000.log";
    private static final String WITH_STORE = """
            remote.log.storage.system.enable=true
            remote.log.storage.url=file:///remote
            """;

    private SimulatedDisk disk;
    private NodeRecovery recovery;

    @BeforeEach
    void createNode() throws Exception {
        createNode(1);
    }

    private void createNode(long seed) throws Exception {
        disk = new SimulatedDisk(seed);
        disk.createDirectories(LOG.resolve(SNAPSHOT));
        ImageFile.write(disk, LOG.resolve(SNAPSHOT).resolve(ImageFile.NAME), RecoveryPlanTest.STALE);
        disk.createDirectories(DATA.resolve("t-0"));
        file("t-0/partition.metadata").write("version: 0\ntopic_id: " + RecoveryPlanTest.TOPIC);
        file("t-0/00000000000000000000.log").write(
                MemoryRecords.withRecords(0L, Compression.NONE, 7, new SimpleRecord(new byte[1])).buffer());
        file("t-0/00000000000000000000.index").write("a torn index");
        file("t-0/00000000000000000001.log").write("");
        disk.syncEverything();
        recovery = recoveryWith("");
    }

    private NodeRecovery recoveryWith(String more) throws Exception {
        return new NodeRecovery(disk,
                new ConfigLoader(disk, Path.of("/"), Map.of()).parse(StandardCharsets.UTF_8.encode("""
                        node.id=1
                        log.dirs=/data
                        controller.quorum.voters=1@one.invalid:9093,2@two.invalid:9093,3@three.invalid:9093
                        """ + more)).config(), new SeededRandomness(1));
    }

    @ParameterizedTest
    @EnumSource(CrashKind.class)
    void afterACrashInAnyOperationNoNodeStartsWithAPartAndTheOldFilesAreKept(CrashKind kind)
            throws Exception {
        int crashes = 0;
        for (int operation = 1; crashes == operation - 1; operation++) {
            createNode(operation);
            disk.faults().crashInNext(operation, kind);
            Throwable failure = catchThrowable(() -> recovery.recover(null, GONE, false));
            assertThat(failure != null).as("%s", failure).isEqualTo(disk.isCrashed());
            if (failure != null) {
                crashes++;
                disk.restart();
                if (RecoveryFiles.isUnderWay(disk, DATA) || imageIn(LOG).equals(RecoveryPlanTest.STALE))
                    recovery.recover(null, GONE, false);
            }
            disk.faults().heal();
            assertRecovered();
        }
        assertThat(crashes).isGreaterThan(30);
    }

    @Test
    void eachStepCanBeRepeated() throws Exception {
        recovery.prepare(REPORTS);
        long id = recovery.recover(REPORTS, GONE, true).recoveryId();
        recovery.prepare(REPORTS);

        assertThat(recovery.recover(REPORTS, GONE, false).recoveryId()).isEqualTo(id);
        assertThat(recovery.recover(REPORTS, GONE, false).outcome()).contains("recovered already");
        assertRecovered();
    }

    @Test
    void aDryRunChangesNothingThoughTheNodeRuns() throws Exception {
        try (Disk.Lock _ = disk.tryLock(DATA.resolve(LogDirectory.LOCK_FILE))) {
            assertThat(recovery.recover(null, Set.of(), true).warnings()).singleElement().asString()
                    .contains("nodes 2 and 3");
            assertThatThrownBy(() -> recovery.recover(null, GONE, false)).hasMessageContaining("is in use");
        }
        assertThat(disk.names(DATA)).isSubsetOf(LogDirectory.LOCK_FILE, "t-0", "__cluster_metadata-0");
    }

    @Test
    void aReportCountsOnlyWhileItsNodeIsPrepared() throws Exception {
        recovery.prepare(REPORTS);
        assertThat(RecoveryFiles.isUnderWay(disk, DATA)).isTrue();
        assertThatThrownBy(() -> recovery.recover(null, GONE, false)).hasMessageContaining("add --reports");

        recovery.undo();

        assertThat(RecoveryFiles.isUnderWay(disk, DATA)).isFalse();
        assertThatThrownBy(() -> recovery.recover(REPORTS, GONE, false))
                .hasMessageContaining("no current report");
        assertThat(imageIn(LOG)).isEqualTo(RecoveryPlanTest.STALE);
    }

    @Test
    void aDamagedReportIsRefused() throws Exception {
        recovery.prepare(REPORTS);
        disk.flipBit(REPORTS.resolve("node-1.recovery"), 400);

        assertThatThrownBy(() -> recovery.recover(REPORTS, GONE, false)).hasMessageContaining("checksum");
    }

    @Test
    void theBrokersCopyStandsInForADamagedSnapshot() throws Exception {
        disk.flipBit(LOG.resolve(SNAPSHOT).resolve(ImageFile.NAME), 400);
        assertThatThrownBy(() -> recovery.recover(null, GONE, false)).hasMessageContainingAll("is damaged",
                "no metadata");

        ImageFile.write(disk, DATA.resolve(RecoveryFiles.METADATA_COPY), RecoveryPlanTest.STALE);
        assertThat(recovery.recover(null, GONE, false).source()).endsWith(RecoveryFiles.METADATA_COPY);
    }

    @Test
    void theCoordinatorsLogRestoresMarkersAndShowsOpenTransactions() throws Exception {
        writeTransactions(Stream.of(new TransactionRecord("a", open(1)), new TransactionRecord("b", open(2)),
                markerCopy(3), new TransactionRecord("a", open(1).complete(0))));

        assertThat(recoverWithReport().warnings()).isEmpty();

        PastDeletion deletion = imageIn(LOG).deletions().storedHistory(RecoveryPlanTest.TOPIC)
                .getDeletions(0);
        assertThat(deletion.getMarkersList()).map(MarkerKept::getProducerId).containsExactly(3L);
        assertThat(deletion.getAwaited().getProducerIdsList()).containsExactly(2L);
    }

    @Test
    void aReportHasABoundedNumberOfMarkers() throws Exception {
        writeTransactions(IntStream.rangeClosed(0, TransactionLogScan.MAX_COPIES)
                .mapToObj(NodeRecoveryTest::markerCopy));

        recovery.prepare(REPORTS);

        assertThat(RecoveryReport.readAll(disk, REPORTS).getFirst().transactions().getFirst().markerCopies())
                .hasSize(TransactionLogScan.MAX_COPIES).first().isEqualTo(markerCopy(1).markerCopy());
    }

    @Test
    void aDamagedLogOfACoordinatorIsNamed() throws Exception {
        writeTransactions(Stream.of(markerCopy(3)));
        disk.flipBit(DATA.resolve(TRANSACTIONS), 90);

        assertThat(recoverWithReport().warnings()).singleElement().asString().contains(TRANSACTIONS,
                "damaged");
    }

    @Test
    void aTopicWithRemoteSegmentsIsTieredAgainAndLosesNoneToItsFormerRetention() throws Exception {
        Path folder = Path.of("/remote/topics/t/" + RecoveryPlanTest.TOPIC + "/0");
        disk.createDirectories(folder);
        recovery = recoveryWith(WITH_STORE);
        new AtomicFile(disk, folder.resolve("owner")).write("a claim");
        assertThat(recovery.recover(null, GONE, true).differences())
                .noneMatch(each -> each.code().equals("tiered"));

        new AtomicFile(disk, folder.resolve("00000000000000000000-7-0000abcd.log")).write("records");

        assertThat(recoverWithReport().differences()).anyMatch(each -> each.code().equals("tiered"));
        assertThat(imageIn(LOG).configs().of(ConfigResource.topic("t")).values())
                .isEqualTo(Map.of("remote.storage.enable", "true", "retention.ms", "-1", "retention.bytes",
                        "-1"));
    }

    @Test
    void anEmptyMountPointIsNotTakenForTheStore() throws Exception {
        disk.createDirectories(Path.of("/remote"));
        recovery = recoveryWith(WITH_STORE);
        file("remote-storage.json").write("""
                {"format": 1, "storeId": "ours", "writerId": "w", "mayInitialize": false, "runs": []}""");

        assertThat(recoverWithReport().warnings()).singleElement().asString()
                .contains("not the one that this broker has used", "remote.storage.enable");
    }

    private RecoveryResult recoverWithReport() throws Exception {
        recovery.prepare(REPORTS);
        return recovery.recover(REPORTS, GONE, false);
    }

    private static StoredTransaction open(long producerId) {
        return StoredTransaction.empty(StoredProducer.of(producerId), 1_000, 0)
                .with(List.of(new TopicPartition("t", 0)), (short) 0, 0);
    }

    private static TransactionRecord markerCopy(long producerId) {
        return TransactionRecord.copyOf(RecoveryPlanTest.markerCopy(7, producerId));
    }

    private void writeTransactions(Stream<TransactionRecord> records) throws Exception {
        TransactionLogFormat format = new TransactionLogFormat();
        disk.createDirectories(DATA.resolve("__transaction_state-0"));
        file("__transaction_state-0/partition.metadata").write("version: 0\ntopic_id: " + new Uuid(7, 7));
        file(TRANSACTIONS).write(MemoryRecords.withRecords(Compression.NONE, records
                .map(each -> new SimpleRecord(0, format.key(each), format.value(each)))
                .toArray(SimpleRecord[]::new))
                .buffer());
    }

    private void assertRecovered() throws Exception {
        ClusterImage image = imageIn(LOG);
        assertThat(RecoveryPlanTest.partition(image, RecoveryPlanTest.TOPIC, 0).leaderEpoch())
                .isEqualTo(7 + TopicReconciliation.EPOCH_GAP);
        assertThat(VoterFile.open(disk, LOG, 1, new SeededRandomness(1)).recoveryId())
                .isEqualTo(QuorumRecovery.id(image))
                .isEqualTo(RecoveryFiles.recoveryId(disk, List.of(DATA)));
        assertThat(RecoveryFiles.isUnderWay(disk, DATA)).isFalse();
        assertThat(imageIn(Path.of(LOG + ".former.1"))).isEqualTo(RecoveryPlanTest.STALE);
    }

    private ClusterImage imageIn(Path log) throws Exception {
        return LoadedMetadata.ofDirectory(disk, log).image();
    }

    private AtomicFile file(String name) {
        return new AtomicFile(disk, DATA.resolve(name));
    }
}
