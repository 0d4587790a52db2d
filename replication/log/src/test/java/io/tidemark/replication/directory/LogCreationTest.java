package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new log serves without a sync, and is synced before anything relies on it. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class LogCreationTest {
    private static final int SEEDS = 20;
    private static final int SYNCED_AT_ONCE = 3;
    private static final Path DATA = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Path LOG = DATA.resolve(PARTITION.toString());
    private static final Path ID_FILE = LOG.resolve(PartitionMetadata.FILE_NAME);
    private static final String SEGMENT = "00000000000000000000.log";
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

    private final List<Path> synced = new ArrayList<>();
    private SimulatedDisk disk = new SimulatedDisk(1);

    @Test
    void crashesAfterACreationLoseNothingThatWasSyncedAndMixNoTopics() {
        Seeds.forEach(300, 20_000, new CreationCrashWorld()::accept);
    }

    @Test
    void aCreationTakesNoSyncAndTheNextCheckpointsNoneForEachLog() throws Exception {
        LogStore store = open();
        synced.clear();
        for (int number = 0; number < 100; number++)
            append(store.create(new TopicPartition("t", number), TOPIC_ID));
        assertThat(synced).isEmpty();
        store.checkpoint();
        assertThat(synced).as("three for each of three files").hasSize(9);
    }

    @Test
    void onlyTheFirstFlushSyncsTheCreation() throws Exception {
        PartitionLog log = open().create(PARTITION, TOPIC_ID);
        synced.clear();
        append(log).flush();
        assertThat(synced).containsExactly(ID_FILE, LOG, DATA, LOG.resolve("leader-epoch-checkpoint.tmp"),
                LOG,
                LOG.resolve(SEGMENT));
        synced.clear();
        append(log).flush();
        assertThat(synced).containsExactly(LOG.resolve(SEGMENT));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, SYNCED_AT_ONCE})
    void aCleanStopSyncsEmptyLogs(int count) {
        Seeds.forEach(SEEDS, seed -> {
            disk = new SimulatedDisk(seed);
            LogStore store = open();
            for (int number = 0; number < count; number++)
                store.create(new TopicPartition("t", number), TOPIC_ID);
            store.closeCleanly(1);
            failPower(seed);
            assertThat(disk.names(LOG)).contains(SEGMENT, "no-gaps");
            assertThat(PartitionMetadata.read(disk, LOG)).isEqualTo(new PartitionMetadata(TOPIC_ID));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theLogOfADeletedTopicReturnsAfterAPowerFailure(int records) {
        Seeds.forEach(SEEDS, seed -> {
            disk = new SimulatedDisk(seed);
            LogStore store = open();
            PartitionLog log = store.create(PARTITION, TOPIC_ID);
            (records == 0 ? log : append(log)).retire();
            store.kept().keep(Set.of(PARTITION.topic()), Set.of(TOPIC_ID), _ -> false);
            failPower(seed);
            LogStore again = open();
            again.kept().restore(TOPIC_ID, PARTITION.topic(), _ -> true);
            assertThat(again.create(PARTITION, TOPIC_ID).logEndOffset()).isEqualTo(records);
        });
    }

    @Test
    void anEmptyLogThatWasUndeletedIsSyncedByItsFirstFlush() throws Exception {
        LogStore store = open();
        store.create(PARTITION, TOPIC_ID).retire();
        store.kept().keep(Set.of(PARTITION.topic()), Set.of(TOPIC_ID), _ -> false);
        store.kept().restore(TOPIC_ID, PARTITION.topic(), _ -> true);
        append(store.create(PARTITION, TOPIC_ID)).flush();
        assertThat(synced).contains(ID_FILE);
    }

    @Test
    void aMoveSyncsTheCreationOfItsSource() throws Exception {
        LogStore store = LogStore.open(setup(), List.of(DATA, Path.of("/target")), 1, "cluster");
        store.moves().begin(PARTITION, store.create(PARTITION, TOPIC_ID), store.directories().getLast());
        assertThat(synced).contains(ID_FILE, LOG);
    }

    @Test
    void recordsWhoseTopicIdAPowerFailureHasTakenAreKeptAsAStray() throws Exception {
        append(open().create(PARTITION, TOPIC_ID));
        failPowerTearingOnlyTheId();
        assertThat(open().create(PARTITION, TOPIC_ID).logEndOffset()).isZero();
        String stray = disk.names(DATA).stream().filter(name -> name.endsWith("-stray")).findAny()
                .orElseThrow();
        assertThat(disk.size(DATA.resolve(stray).resolve(SEGMENT))).isPositive();
    }

    @Test
    void aNewLogWhoseFirstSegmentAPowerFailureHasTakenDoesNotBeginLater() throws Exception {
        PartitionLog log = open().create(PARTITION, TOPIC_ID);
        log.reconfigure(
                LogConfig.DEFAULT.with(new LogConfig.Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096)));
        append(append(log));
        disk.delete(LOG.resolve(SEGMENT));
        disk.syncEverything();
        failPower(1);
        assertThat(open().create(PARTITION, TOPIC_ID).logEndOffset()).isZero();
    }

    @Test
    void aCheckpointListsNoLogThatAPowerFailureMayTake() {
        Seeds.forEach(50 * SEEDS, seed -> {
            disk = new SimulatedDisk(seed);
            LogStore store = open();
            store.create(PARTITION, TOPIC_ID);
            disk.faults().crashInNext(1 + seed % 8, CrashKind.POWER);
            assertThatThrownBy(store::checkpoint).isInstanceOf(SimulatedCrash.class);
            disk.restart();
            assertThat(open().lostLogs()).isEmpty();
        });
    }

    @Test
    void anEmptyLogWithATornTopicIdIsDeleted() throws Exception {
        open().create(PARTITION, TOPIC_ID);
        failPowerTearingOnlyTheId();
        assertThat(open().lostLogs()).isEmpty();
        assertThat(disk.names(DATA)).noneMatch(name -> name.startsWith("t-"));
    }

    @Test
    void withoutTheCheckpointsNoLogIsTakenForANewOne() throws Exception {
        append(open().create(PARTITION, TOPIC_ID));
        disk.delete(DATA.resolve(OffsetCheckpoint.RECOVERY_POINTS));
        failPowerTearingOnlyTheId();
        assertThat(open().partitions()).containsExactly(PARTITION);
    }

    @Test
    void aFlushedLogWithADamagedTopicIdIsNotTakenForANewOneThoughTheCheckpointsLag() throws Exception {
        append(open().create(PARTITION, TOPIC_ID)).flush();
        failPowerTearingOnlyTheId();
        LogStore store = open();
        assertThatThrownBy(() -> store.create(PARTITION, TOPIC_ID)).isInstanceOf(LogOfflineException.class);
        assertThat(disk.size(LOG.resolve(SEGMENT))).isPositive();
    }

    @Test
    void aNewLogIsMissedAfterACrashOfTheProcess() throws Exception {
        LogStore store = open();
        store.recordBrokerEpoch(1);
        store.create(PARTITION, TOPIC_ID);
        disk.processCrash();
        disk.restart();
        disk.rename(LOG, Path.of("/elsewhere"));
        assertThat(open().lostLogs()).containsExactly(PARTITION);
    }

    @Test
    void aLogThatWasNeverFlushedIsMissedAfterAPowerFailureOnceTheCheckpointsListIt() throws Exception {
        LogStore store = open();
        store.create(PARTITION, TOPIC_ID);
        store.checkpoint();
        failPower(1);
        disk.rename(LOG, Path.of("/elsewhere"));
        assertThat(open().lostLogs()).containsExactly(PARTITION);
    }

    @Test
    void logsThatAreBeingCreatedCountForTheirDirectory() throws Exception {
        LogDirectories directories = new LogDirectories(setup());
        directories.open(List.of(Path.of("/a"), Path.of("/b"), Path.of("/c")), 1, "cluster");
        List<LogDirectory> chosen = Stream.generate(() -> directories.reserve(null)).limit(3).toList();
        assertThat(chosen).doesNotHaveDuplicates();
        directories.release(chosen.get(1));
        assertThat(directories.reserve(null)).isEqualTo(chosen.get(1));
    }

    private static PartitionLog append(PartitionLog log) {
        log.append(Batches.ofSize(1, 1), 0, AppendOrigin.CLIENT);
        log.write();
        return log;
    }

    private void failPowerTearingOnlyTheId() throws IOException {
        disk.truncateExternally(ID_FILE, 0);
        disk.syncEverything();
        failPower(1);
    }

    private void failPower(long seed) {
        disk.powerFailure(new SeededRandomness(seed));
        disk.restart();
    }

    private LogStore open() throws LogDirectoryRefusedException {
        return LogStore.open(setup(), List.of(DATA), 1, "cluster");
    }

    private LogStore.Setup setup() {
        Disk watched = new SyncRecordingDisk();
        SeededRandomness random = new SeededRandomness(1);
        SimulatedClock clock = new SimulatedClock();
        FailingFaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(watched, clock, random, faults, 10);
        return new LogStore.Setup(watched, clock, random, faults, _ -> owner, _ -> LogConfig.DEFAULT, 1,
                SYNCED_AT_ONCE, new StopRequest());
    }

    private final class SyncRecordingDisk extends ForwardingDisk {
        SyncRecordingDisk() {
            super(LogCreationTest.this.disk);
        }

        @Override
        public DiskFile open(Path path, Mode mode) throws IOException {
            return new ForwardingDiskFile(super.open(path, mode)) {
                @Override
                public void force() throws IOException {
                    synced.add(path);
                    super.force();
                }
            };
        }

        @Override
        public void syncDirectory(Path directory) throws IOException {
            synced.add(directory);
            super.syncDirectory(directory);
        }

        @Override
        public boolean syncFileSystem(Path path) throws IOException {
            synced.add(path);
            return super.syncFileSystem(path);
        }
    }
}
