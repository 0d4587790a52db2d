package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentDeletion;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogStoreTest {
    private static final Uuid TOPIC_ID = Uuid.fromString("dGVzdC10b3BpYy1pZC0wMA");

    @RegisterExtension
    final LoggedLines markerLog = new LoggedLines(BrokerEpochMarker.class);

    @TempDir
    Path root;

    private Disk disk = OsDisk.INSTANCE;
    private final FailingFaultHandler faults = new FailingFaultHandler();
    private LogConfig config = LogConfig.DEFAULT;
    private LogEnvironment owner = environment();

    @BeforeEach
    void newOwner() {
        owner = environment();
    }

    @Test
    void newPartitionsGoToTheDirectoryWithTheFewest() throws Exception {
        try (LogStore store = open("a", "b", "c")) {
            for (int i = 0; i < 9; i++) store.create(new TopicPartition("t", i), TOPIC_ID);
            assertThat(store.directories()).extracting(LogDirectory::logCount).containsExactly(3, 3, 3);
        }
    }

    @Test
    void aStalledDirectoryGetsNewLogsOnlyIfThereIsNoOther() throws Exception {
        DirectoryWrites stalled = new DirectoryWrites() {
            @Override
            public long stalledMs() {
                return 5_000;
            }
        };
        try (LogStore store = open("a", "b")) {
            store.directories().getFirst().paceBy(stalled);
            for (int i = 0; i < 4; i++) store.create(new TopicPartition("t", i), TOPIC_ID);
            store.directories().getLast().paceBy(stalled);
            store.create(new TopicPartition("t", 4), TOPIC_ID);
            assertThat(store.directories()).extracting(LogDirectory::logCount).containsExactly(1, 4);
        }
    }

    @Test
    void aLogThatIsStillBeingCreatedCountsForItsDirectory() throws Exception {
        List<LogStore> stores = new ArrayList<>();
        disk = before("createDirectories", "slow-0",
                () -> stores.getFirst().create(new TopicPartition("quick", 0), TOPIC_ID));
        owner = environment();
        try (LogStore store = open("a", "b")) {
            stores.add(store);
            store.create(new TopicPartition("slow", 0), TOPIC_ID);
            assertThat(store.directories()).extracting(LogDirectory::logCount).containsExactly(1, 1);
        }
    }

    @Test
    void theNextStartFindsACleanShutdownWithItsBrokerEpochOnce() throws Exception {
        LogStore store = open("a");
        PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
        append(log, "x");
        log.advanceHighWatermark(1);
        store.closeCleanly(42);

        LogStore again = open("a");
        LogDirectory directory = again.directories().getFirst();
        assertThat(directory.wasCleanlyStopped()).isTrue();
        assertThat(directory.previousBrokerEpoch()).isEqualTo(42);
        PartitionLog same = log(again, "t", 0);
        assertThat(same.logEndOffset()).isEqualTo(1);
        assertThat(same.highWatermark()).isEqualTo(1);
        assertThat(owner.openSegments()).isZero();
        again.close();

        try (LogStore third = open("a")) {
            assertThat(third.directories().getFirst().wasCleanlyStopped()).isFalse();
            assertThat(log(third, "t", 0).logEndOffset()).isEqualTo(1);
        }
    }

    @Test
    void aProcessCrashLosesNothingWhileTheMachineKeepsRunning() throws Exception {
        SimulatedDisk simulated = new SimulatedDisk(1);
        Path directory = Path.of("/data");
        for (long epoch : List.of(7L, 8L)) {
            openOn(simulated, directory).recordBrokerEpoch(epoch);
            simulated.processCrash();
            simulated.restart();
            assertThat(openOn(simulated, directory).directories().getFirst().previousBrokerEpoch())
                    .isEqualTo(epoch);
            simulated.processCrash();
            simulated.restart();
        }
        simulated.powerFailure(new SeededRandomness(1));
        simulated.restart();
        assertThat(openOn(simulated, directory).directories().getFirst().previousBrokerEpoch()).isEqualTo(-1);
    }

    @Test
    void afterADirectoryFailureAProcessCrashMayHaveLostSomething() throws Exception {
        try (LogStore store = open("a", "b")) {
            store.recordBrokerEpoch(7);
            store.checkpoint();
            assertThat(store.isCheckpointed()).isTrue();
            store.directories().getFirst().fail(new IOException("on purpose"));
            assertThat(store.isCheckpointed()).isFalse();
            store.checkpoint();
            assertThat(store.isCheckpointed()).isTrue();
        }
        try (LogStore again = open("a", "b")) {
            assertThat(again.directories()).extracting(LogDirectory::previousBrokerEpoch)
                    .containsExactly(-1L, -1L);
        }
    }

    @Test
    void aVolumeThatWasMountedAgainMayHaveLostSomething() throws Exception {
        SimulatedDisk simulated = new SimulatedDisk(1);
        Path directory = Path.of("/data");
        openOn(simulated, directory).recordBrokerEpoch(7);
        simulated.volumeFailure(new SeededRandomness(1));
        simulated.restart();
        assertThat(openOn(simulated, directory).directories().getFirst().previousBrokerEpoch()).isEqualTo(-1);
    }

    @Test
    void aCopyOfADirectoryMayLackSomething() throws Exception {
        SimulatedDisk simulated = new SimulatedDisk(1);
        Path directory = Path.of("/data");
        openOn(simulated, directory).recordBrokerEpoch(7);
        simulated.processCrash();
        simulated.restart();
        new AtomicFile(simulated, directory.resolve(LogDirectory.LOCK_FILE)).write("");
        assertThat(openOn(simulated, directory).hasAllWrites()).isFalse();
    }

    @Test
    void aVolumeWithoutAMountIdMayHaveLostSomething() throws Exception {
        SimulatedDisk simulated = new SimulatedDisk(1);
        simulated.hideMountId();
        Path directory = Path.of("/data");
        openOn(simulated, directory).recordBrokerEpoch(7);
        simulated.volumeFailure(new SeededRandomness(1));
        simulated.restart();
        assertThat(openOn(simulated, directory).directories().getFirst().previousBrokerEpoch()).isEqualTo(-1);
        assertThat(markerLog.messages())
                .anyMatch(each -> each.startsWith("Failed to identify the mount of /data"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDirectoryThatFailsAfterTheLastCheckpointMayHaveLostSomething(boolean isOrderly) throws Exception {
        try (LogStore store = open("a")) {
            store.recordBrokerEpoch(7);
            store.directories().getFirst().fail(new IOException("on purpose"));
            if (isOrderly)
                store.closeCleanly(7);
        }
        try (LogStore again = open("a")) {
            assertThat(again.directories().getFirst().previousBrokerEpoch()).isEqualTo(-1);
        }
    }

    /** Another thread may find an unreadable log in the same directory at any moment. */
    @Test
    void aDirectoryThatFailsWhileALogIsOpenedDoesNotEndTheStart() throws Exception {
        try (LogStore store = open("a")) {
            store.create(new TopicPartition("t", 0), TOPIC_ID);
            LogDirectory directory = store.directories().getFirst();
            IOException failure = new IOException("on purpose");
            new LogDirectoryLoader(new LogStore.Setup(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                    faults, _ -> {
                        directory.fail(failure);
                        return owner;
                    }, _ -> config, 1), directory).run();
            assertThat(directory.failure()).isSameAs(failure);
        }
    }

    /** Runs something in the moment in which a checkpoint of the log start offsets is written. */
    private static Disk duringLogStartCheckpoint(Runnable what) {
        return before("rename", OffsetCheckpoint.LOG_START_OFFSETS, what);
    }

    /** Runs something before each operation whose last argument contains a name. */
    private static Disk before(String operation, String name, Runnable what) {
        return (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class},
                (_, method, arguments) -> {
                    if (method.getName().equals(operation)
                            && arguments[arguments.length - 1].toString().contains(name))
                        what.run();
                    try {
                        return method.invoke(OsDisk.INSTANCE, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void aLogThatRestartsWhileTheLogStartsAreWrittenKeepsItsNewStart() throws Exception {
        List<PartitionLog> restarting = new ArrayList<>();
        disk = duringLogStartCheckpoint(
                () -> restarting.forEach(each -> new LogTruncation(each).truncateFullyAndStartAt(100, null)));
        owner = environment();
        try (LogStore store = open("a")) {
            PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
            append(log, "x");
            append(log, "y");
            log.advanceHighWatermark(2);
            log.advanceLogStartOffset(1);
            restarting.add(log);
            store.directories().getFirst().checkpointLogStarts();
            assertThat(log.durableLogStartOffset()).isEqualTo(100);
        }
    }

    @Test
    void anIdleStoreWritesNothing() throws Exception {
        Path highWatermarks = root.resolve("a").resolve(OffsetCheckpoint.HIGH_WATERMARKS);
        try (LogStore store = open("a")) {
            PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
            append(log, "x");
            assertThat(store.isCheckpointed()).isFalse();
            store.checkpoint();
            assertThat(store.isCheckpointed()).isTrue();

            Files.delete(highWatermarks);
            store.checkpoint();
            assertThat(highWatermarks).as("written again").doesNotExist();
            log.advanceHighWatermark(1);
            assertThat(store.isCheckpointed()).isFalse();
            store.checkpoint();
            assertThat(highWatermarks).hasContent("0\n1\nt 0 1\n");
        }
    }

    @Test
    void aDirectoryThatIsInUseOrSomebodyElsesIsRefusedWithTheRemedy() throws Exception {
        LogStore store = open("a");
        assertThatThrownBy(() -> open("a")).isInstanceOf(LogDirectoryRefusedException.class)
                .hasMessageContaining("in use");
        store.closeCleanly(1);
        assertThatThrownBy(() -> LogStore.open(setup(), List.of(root.resolve("a")), 1, "another"))
                .isInstanceOf(LogDirectoryRefusedException.class)
                .hasMessageContaining("belongs to cluster a-cluster");
        assertThatThrownBy(() -> LogStore.open(setup(), List.of(root.resolve("a")), 2, "a-cluster"))
                .isInstanceOf(LogDirectoryRefusedException.class).hasMessageContaining("belongs to node 1");
        open("a").close();
    }

    @Test
    void aDeletedPartitionCanBeCreatedAgainImmediately() throws Exception {
        try (LogStore store = open("a")) {
            TopicPartition partition = new TopicPartition("some-topic.x", 3);
            PartitionLog log = store.create(partition, TOPIC_ID);
            assertThat(log.topicId()).isEqualTo(TOPIC_ID);
            append(log, "old");
            LogRegion region = ((LogRead.Records) log.read(0, 1, 1000, true)).region();
            log.retire();
            LogRemoval removal = Objects.requireNonNull(store.delete(partition, 0));
            assertThat(store.log(partition)).isNull();

            PartitionLog fresh = store.create(partition, TOPIC_ID);
            assertThat(fresh.logEndOffset()).isZero();
            ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
            region.read(bytes);
            region.release();
            removal.remove();
            assertThat(names("a")).containsExactlyInAnyOrder("some-topic.x-3", ".lock", "meta.properties",
                    NewLogsFile.FILE_NAME,
                    "recovery-point-offset-checkpoint", "log-start-offset-checkpoint",
                    "replication-offset-checkpoint");
        }
    }

    @Test
    void anInterruptedDeletionIsCompletedByTheNextStart() throws Exception {
        LogStore store = open("a");
        TopicPartition partition = new TopicPartition("t", 0);
        PartitionLog log = store.create(partition, TOPIC_ID);
        append(log, "old");
        log.retire();
        store.delete(partition, 0);
        store.closeCleanly(1);
        assertThat(names("a")).anyMatch(name -> name.endsWith("-delete"));

        try (LogStore again = open("a")) {
            assertThat(again.partitions()).isEmpty();
            assertThat(names("a")).noneMatch(name -> name.endsWith("-delete"));
        }
    }

    @Test
    void aLogThatWasBeingDeletedWhenTheOthersWereClosedIsRecoveredByTheNextStart() throws Exception {
        LogStore store = open("a");
        PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
        append(log, "x");
        append(log, "gone");
        store.directories().getFirst().truncate(Map.of(log, 1L));
        log.append(Batches.of(1, "y".getBytes(StandardCharsets.UTF_8)), 4, AppendOrigin.CLIENT);
        log.write();
        log.retire();
        store.closeCleanly(7);

        try (LogStore again = open("a")) {
            assertThat(again.directories().getFirst().wasCleanlyStopped()).isTrue();
            PartitionLog back = log(again, "t", 0);
            assertThat(back.logEndOffset()).isEqualTo(2);
            assertThat(back.epochOfLastRecord()).isEqualTo(4);
        }
    }

    @Test
    void retentionIsKeptOverARestartAndReadersOfDeletedSegmentsFinish() throws Exception {
        config = LogConfig.DEFAULT.with(new Rolling(300, Long.MAX_VALUE, 0, 1 << 20, 100))
                .with(new Retention(-1, 900));
        LogStore store = open("a");
        PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
        for (int i = 0; i < 40; i++) append(log, "v" + i);
        log.advanceHighWatermark(40);
        LogRegion region = ((LogRead.Records) log.read(0, 1, 1000, true)).region();

        log.flush();
        log.applyRetention().mark();
        assertThat(log.sizeInBytes()).isBetween(900L, 1200L);
        long start = log.logStartOffset();
        store.closeCleanly(1);
        region.read(ByteBuffer.allocate(region.bytes()));
        region.release();

        try (LogStore again = open("a")) {
            assertThat(log(again, "t", 0).logStartOffset()).isEqualTo(start).isPositive();
            assertThat(log(again, "t", 0).read(0, 40, 100, true))
                    .isEqualTo(new LogRead.OutOfRange(start, 40));
            try (var files = Files.list(root.resolve("a/t-0"))) {
                assertThat(files).noneMatch(file -> file.toString().endsWith(".deleted"));
            }
        }
    }

    @Test
    void recordsThatWereDeletedByOffsetStayHiddenAfterARestart() throws Exception {
        LogStore store = open("a");
        PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
        for (int i = 0; i < 10; i++) append(log, "v" + i);
        log.advanceHighWatermark(10);
        assertThat(log.advanceLogStartOffset(7).isEmpty()).isTrue();
        assertThatThrownBy(() -> log.advanceLogStartOffset(11)).isInstanceOf(IllegalArgumentException.class);
        store.closeCleanly(1);

        try (LogStore again = open("a")) {
            assertThat(log(again, "t", 0).read(6, 10, 100, true)).isEqualTo(new LogRead.OutOfRange(7, 10));
            assertThat(log(again, "t", 0).read(7, 10, 100, true)).isInstanceOf(LogRead.Records.class);
        }
    }

    @Test
    void aDirectoryThatCannotBeOpenedLeavesTheOthersAlone() throws Exception {
        Files.createFile(root.resolve("b"));
        try (LogStore store = open("a", "b")) {
            assertThat(store.directories()).map(each -> each.failure() == null).containsExactly(true, false);
            append(store.create(new TopicPartition("t", 0), TOPIC_ID), "x");
        }
        assertThatThrownBy(() -> open("b")).isInstanceOf(LogDirectoryRefusedException.class)
                .hasMessageContaining("None of");
    }

    @Test
    void whatIsNoPartitionIsLeftAlone() throws Exception {
        Files.createDirectories(root.resolve("a/lost+found"));
        Files.createDirectories(root.resolve("a/__cluster_metadata-0"));
        Files.writeString(root.resolve("a/notes.txt"), "do not delete");
        try (LogStore store = open("a")) {
            assertThat(store.partitions()).isEmpty();
        }
        assertThat(names("a")).contains("lost+found", "__cluster_metadata-0", "notes.txt");
    }

    // ---- setup

    @Test
    void aLogThatHasJustBeenRolledIsClosedWithTheOthers() throws Exception {
        LogStore.Setup synced = new LogStore.Setup(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                faults,
                _ -> owner, _ -> config, 1, 1, new StopRequest());
        LogStore store = LogStore.open(synced, List.of(root.resolve("a")), 1, "a-cluster");
        PartitionLog log = store.create(new TopicPartition("t", 0), TOPIC_ID);
        append(log, "long ago");
        SegmentDeletion none = log.applyRetention();
        assertThat(none.isEmpty()).as("not flushed yet").isTrue();
        assertThat(log.sizeFrom(log.logEndOffset())).isZero();
        store.closeCleanly(7);

        try (LogStore again = open("a")) {
            assertThat(again.directories().getFirst().wasCleanlyStopped()).isTrue();
            assertThat(log(again, "t", 0).logEndOffset()).isEqualTo(1);
        }
    }

    /** Several threads close the logs, and the owner's list of open files has no lock. */
    @Test
    void logsWithOpenFilesAreClosedByOneThreadAtATime() throws Exception {
        owner = new LogEnvironment(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults, 1_000);
        for (int round = 0; round < 5; round++) {
            LogStore store = open("a");
            for (int i = 0; i < 400; i++) append(store.create(new TopicPartition("t", i), TOPIC_ID), "x");
            assertThat(owner.openSegments()).isEqualTo(400);
            store.closeCleanly(round);
            assertThat(owner.openSegments()).as("round %s", round).isZero();
        }
    }

    private LogStore open(String... names) throws LogDirectoryRefusedException {
        List<Path> paths = new ArrayList<>();
        for (String name : names) paths.add(root.resolve(name));
        return LogStore.open(setup(), paths, 1, "a-cluster");
    }

    private LogStore openOn(SimulatedDisk simulated, Path directory) throws LogDirectoryRefusedException {
        LogEnvironment itsOwner = new LogEnvironment(simulated, SystemClock.INSTANCE,
                SystemRandomness.INSTANCE, faults, 100);
        return LogStore.open(new LogStore.Setup(simulated, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                faults, _ -> itsOwner, _ -> config, 1), List.of(directory), 1, "a-cluster");
    }

    private LogStore.Setup setup() {
        return new LogStore.Setup(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults, _ -> owner,
                _ -> config, 2);
    }

    private LogEnvironment environment() {
        return new LogEnvironment(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults, 100);
    }

    private static PartitionLog log(LogStore store, String topic, int partition) {
        return Objects.requireNonNull(store.log(new TopicPartition(topic, partition)));
    }

    private static void append(PartitionLog log, String value) {
        ByteBuffer batch = Batches.of(1, value.getBytes(StandardCharsets.UTF_8));
        assertThat(log.append(batch, 0, AppendOrigin.CLIENT)).isInstanceOf(Appended.class);
        log.write();
    }

    private List<String> names(String directory) throws IOException {
        try (var paths = Files.list(root.resolve(directory))) {
            return paths.map(path -> path.getFileName().toString()).toList();
        }
    }
}
