package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.TestLogDirectory;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs that are deleted, moved or damaged while their node is stopped. */
class LostLogsTest {
    private static final Uuid TOPIC_ID = Uuid.fromString("dGVzdC10b3BpYy1pZC0wMA");
    private static final TopicPartition FULL = new TopicPartition("full", 0);
    private static final TopicPartition EMPTY = new TopicPartition("empty", 0);

    @TempDir
    Path root;

    private final FailingFaultHandler faults = new FailingFaultHandler();

    @Test
    void aMissingLogIsReportedUntilItIsSettledOverRestarts() throws Exception {
        written(OsDisk.INSTANCE).closeCleanly(1);
        deleteFilesOf(FULL);
        Files.delete(path("a", FULL));
        deleteFilesOf(EMPTY);
        Files.delete(path("a", EMPTY));
        for (int i = 0; i < 2; i++) {
            LogStore store = open();
            store.recordBrokerEpoch(1);
            assertThat(store.lostLogs()).as("start %s", i).containsExactly(FULL);
            store.create(FULL, TOPIC_ID, store.directories().get(i));
            store.checkpoint();
            assertThat(store.isCheckpointed()).isTrue();
            store.close();
        }
        try (LogStore store = open()) {
            store.acknowledgeLostLog(FULL);
            assertThat(store.isCheckpointed()).isFalse();
            store.checkpoint();
        }
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).isEmpty();
        }
    }

    @Test
    void aLogInAnotherDirectoryIsNotLost() throws Exception {
        written(OsDisk.INSTANCE).closeCleanly(1);
        Files.move(path("a", FULL), path("b", FULL));
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).isEmpty();
            assertThat(Objects.requireNonNull(store.log(FULL)).logEndOffset()).isEqualTo(2);
        }
    }

    @Test
    void aLogWithoutItsFilesIsLostThoughItsDirectoryIsThere() throws Exception {
        written(OsDisk.INSTANCE).closeCleanly(1);
        deleteFilesOf(FULL);
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).containsExactly(FULL);
        }
    }

    @Test
    void nothingIsLostWithATopicThatIsDeleted() throws Exception {
        try (LogStore store = written(OsDisk.INSTANCE)) {
            store.checkpoint();
            Objects.requireNonNull(store.log(FULL)).retire();
            Objects.requireNonNull(store.delete(FULL, 0)).remove();
        }
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).isEmpty();
        }
    }

    /** After a power failure the last leader leads again, and lacks the last seconds. */
    @Test
    void recordsLostInAPowerFailureAreNotReported() throws Exception {
        int emptied = 0;
        for (int seed = 1; seed <= 20; seed++) {
            SimulatedDisk simulated = new SimulatedDisk(seed);
            LogStore store = written(simulated);
            store.recordBrokerEpoch(1);
            store.checkpoint();
            simulated.powerFailure(new SeededRandomness(seed));
            simulated.restart();
            LogStore after = open(simulated);
            emptied += after.create(FULL, TOPIC_ID).logEndOffset() == 0 ? 1 : 0;
            assertThat(after.lostLogs()).as("seed %s", seed).isEmpty();
        }
        assertThat(emptied).isPositive();
    }

    @Test
    void aLogThatEndsBelowItsHighWatermarkAfterAKillIsShortened() throws Exception {
        try (LogStore store = registered()) {
            store.checkpoint();
        }
        TestLogDirectory.tear(path("a", FULL), 1);
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).containsExactly(FULL);
            assertThat(store.isShortened(FULL)).isTrue();
        }
    }

    @Test
    void aDamagedLastBatchIsALossThoughNoCheckpointCoversItAndIsKept() throws Exception {
        registered().close();
        Path segment = path("a", FULL).resolve("00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[bytes.length - 1] ^= 1;
        Files.write(segment, bytes);
        for (int i = 0; i < 2; i++) {
            try (LogStore store = open()) {
                assertThat(store.lostLogs()).as("start %s", i).containsExactly(FULL);
            }
        }
        assertThat(Path.of(segment + "." + bytes.length / 2 + ".damaged")).hasSize(bytes.length / 2);
    }

    @Test
    void anInterruptedWriteIsNoLoss() throws Exception {
        registered().close();
        TestLogDirectory.tear(path("a", FULL), 1);
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).isEmpty();
        }
    }

    @Test
    void aLogThatIsMissingAfterAKillIsLostThoughNoCheckpointShowsItsRecords() throws Exception {
        registered().close();
        deleteFilesOf(FULL);
        Files.delete(path("a", FULL));
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).containsExactly(FULL);
            assertThat(store.isShortened(FULL)).isFalse();
        }
    }

    @Test
    void flushedRecordsThatAreGoneAfterAPowerFailureAreReportedOverFurtherOnes() throws Exception {
        SimulatedDisk simulated = new SimulatedDisk(1);
        LogStore store = written(simulated);
        PartitionLog log = Objects.requireNonNull(store.log(FULL));
        log.flush();
        store.checkpoint();
        simulated.truncateExternally(log.directory().resolve("00000000000000000000.log"),
                log.sizeInBytes() / 2);
        simulated.syncEverything();
        for (int i = 0; i < 2; i++) {
            simulated.powerFailure(new SeededRandomness(i));
            simulated.restart();
            assertThat(open(simulated).lostLogs()).as("start %s", i).containsExactly(FULL);
        }
    }

    @Test
    void aLogThatIsPutBackIsNoLongerLost() throws Exception {
        written(OsDisk.INSTANCE).closeCleanly(1);
        Files.move(path("a", FULL), root.resolve("away"));
        open().close();
        Files.move(root.resolve("away"), path("a", FULL));
        try (LogStore store = open()) {
            assertThat(store.lostLogs()).isEmpty();
        }
    }

    /** As {@link #written}, by a broker that has registered. */
    private LogStore registered() throws LogDirectoryRefusedException {
        LogStore store = written(OsDisk.INSTANCE);
        store.recordBrokerEpoch(1);
        return store;
    }

    private LogStore open() throws LogDirectoryRefusedException {
        return open(OsDisk.INSTANCE);
    }

    private LogStore open(Disk disk) throws LogDirectoryRefusedException {
        LogEnvironment owner = new LogEnvironment(disk, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, 100);
        LogStore.Setup setup = new LogStore.Setup(disk, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, _ -> owner, _ -> LogConfig.DEFAULT, 1);
        return LogStore.open(setup, Stream.of("a", "b").map(root::resolve).toList(), 1, "a-cluster");
    }

    /** Creates a log with two records in directory a, and an empty one. */
    private LogStore written(Disk disk) throws LogDirectoryRefusedException {
        LogStore store = open(disk);
        LogDirectory first = store.directories().getFirst();
        PartitionLog log = store.create(FULL, TOPIC_ID, first);
        for (int i = 0; i < 2; i++)
            assertThat(
                    log.append(Batches.of(1, "x".getBytes(StandardCharsets.UTF_8)), 0, AppendOrigin.CLIENT))
                    .isInstanceOf(Appended.class);
        log.write();
        log.advanceHighWatermark(2);
        store.create(EMPTY, TOPIC_ID, first);
        return store;
    }

    private Path path(String directory, TopicPartition partition) {
        return root.resolve(directory).resolve(partition.toString());
    }

    private void deleteFilesOf(TopicPartition partition) throws IOException {
        try (Stream<Path> files = Files.list(path("a", partition))) {
            for (Path each : files.toList()) Files.delete(each);
        }
    }
}
