package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.StopRequest;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A new log exists completely, or is created again. */
class LogCreationTest {
    private static final int SEEDS = 20;
    private static final FaultHandler FAULTS = (broken, cause) -> new IllegalStateException(broken, cause);
    private static final Path DATA = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final List<LogStore.NewLog> MANY = IntStream.range(0, 3)
            .mapToObj(number -> new LogStore.NewLog(new TopicPartition("t", number), TOPIC_ID, null))
            .toList();
    private static final List<LogStore.NewLog> FEW = MANY.subList(0, 2);

    @Test
    void aCreatedLogHasItsTopicIdAfterAPowerFailure() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedDisk disk = new SimulatedDisk(seed);
            open(disk).create(PARTITION, TOPIC_ID);
            disk.powerFailure(new SeededRandomness(seed));
            disk.restart();
            LogStore again = open(disk);
            assertThat(again.partitions()).containsExactly(PARTITION);
            assertThat(topicId(disk, again)).as("seed %s", seed).isEqualTo(TOPIC_ID);
        }
    }

    @Test
    void anInterruptedCreationCanBeRepeated() throws Exception {
        int interrupted = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (int operations = 1; operations < 20; operations++) {
                SimulatedDisk disk = new SimulatedDisk(seed);
                LogStore store = open(disk);
                disk.faults().crashInNext(operations, CrashKind.POWER);
                try {
                    store.create(PARTITION, TOPIC_ID);
                } catch (SimulatedCrash cut) {
                    interrupted++;
                }
                if (!disk.isCrashed())
                    disk.powerFailure(new SeededRandomness(seed));
                disk.restart();

                LogStore again = open(disk);
                PartitionLog log = again.create(PARTITION, TOPIC_ID);
                assertThat(log.logEndOffset()).isZero();
                assertThat(topicId(disk, again)).as("seed %s, operation %s", seed, operations)
                        .isEqualTo(TOPIC_ID);
            }
        }
        assertThat(interrupted).isGreaterThan(SEEDS);
    }

    @Test
    void manyLogsSurviveAPowerFailureWithoutSyncsOfTheirOwn() throws Exception {
        assertDurableWithout(DiskOperation.SYNC_DIRECTORY, MANY);
    }

    @Test
    void fewLogsSurviveAPowerFailureWithoutASyncOfTheFileSystem() throws Exception {
        assertDurableWithout(DiskOperation.SYNC_FILE_SYSTEM, FEW);
    }

    private static void assertDurableWithout(DiskOperation unused, List<LogStore.NewLog> logs)
            throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedDisk disk = new SimulatedDisk(seed);
            LogStore store = open(disk);
            disk.faults().failNext(unused, DATA);
            store.createInBulk(logs);
            disk.faults().heal();
            disk.powerFailure(new SeededRandomness(seed));
            disk.restart();
            for (LogStore.NewLog each : logs) {
                Path path = DATA.resolve(each.partition().toString());
                assertThat(disk.names(path)).containsExactlyInAnyOrder("00000000000000000000.log", "no-gaps",
                        "partition.metadata");
                assertThat(PartitionMetadata.read(disk, path)).isEqualTo(new PartitionMetadata(TOPIC_ID));
            }
        }
    }

    @ParameterizedTest
    @EnumSource(CrashKind.class)
    void anInterruptedBulkCreationCanBeRepeated(CrashKind kind) throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            for (List<LogStore.NewLog> logs : List.of(FEW, MANY)) {
                int operations = 1;
                while (isBulkCreationInterrupted(logs, seed, operations, kind)) operations++;
                assertThat(operations).isGreaterThan(5 * logs.size());
            }
        }
    }

    private static boolean isBulkCreationInterrupted(List<LogStore.NewLog> logs, int seed, int operations,
            CrashKind kind) throws Exception {
        SimulatedDisk disk = new SimulatedDisk(seed);
        LogStore store = open(disk);
        disk.faults().crashInNext(operations, kind);
        if (catchThrowableOfType(SimulatedCrash.class, () -> store.createInBulk(logs)) == null)
            return false;
        disk.restart();

        LogStore again = open(disk);
        again.createInBulk(logs);
        logs.forEach(each -> again.create(each.partition(), TOPIC_ID));
        disk.powerFailure(new SeededRandomness(seed));
        disk.restart();

        LogStore last = open(disk);
        assertThat(last.lostLogs()).isEmpty();
        for (LogStore.NewLog each : logs)
            assertThat(topicId(disk, last, each.partition())).as("seed %s, operation %s", seed, operations)
                    .isEqualTo(TOPIC_ID);
        return true;
    }

    @Test
    void aBulkCreationLeavesTheLogOfAnotherTopicAlone() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        LogStore store = open(disk);
        Uuid earlier = new Uuid(2, 2);
        store.create(PARTITION, earlier);
        store.createInBulk(MANY);
        assertThat(store.partitions()).hasSameSizeAs(MANY);
        assertThat(topicId(disk, store)).isEqualTo(earlier);
    }

    @Test
    void aLogCreatedInBulkIsMissedAfterACrash() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        open(disk).createInBulk(MANY);
        disk.processCrash();
        disk.restart();
        disk.rename(DATA.resolve(PARTITION.toString()), Path.of("/elsewhere"));
        assertThat(open(disk).lostLogs()).containsExactly(PARTITION);
    }

    @Test
    void logsThatAreBeingCreatedCountForTheirDirectory() throws Exception {
        LogDirectories directories = new LogDirectories(setup(new SimulatedDisk(1)));
        directories.open(List.of(Path.of("/a"), Path.of("/b"), Path.of("/c"), Path.of("/d")), 1, "cluster");
        var first = directories.reserve(FEW);
        assertThat(directories.reserve(FEW).keySet()).hasSize(2).doesNotContainAnyElementsOf(first.keySet());
        first.forEach((directory, share) -> directories.release(directory, share.size()));
        assertThat(directories.reserve(FEW)).isEqualTo(first);
    }

    private static Uuid topicId(SimulatedDisk disk, LogStore store) throws Exception {
        return topicId(disk, store, PARTITION);
    }

    private static Uuid topicId(SimulatedDisk disk, LogStore store, TopicPartition partition)
            throws Exception {
        PartitionLog log = Objects.requireNonNull(store.log(partition));
        return Objects.requireNonNull(PartitionMetadata.read(disk, log.directory())).topicId();
    }

    private static LogStore open(SimulatedDisk disk) throws Exception {
        return LogStore.open(setup(disk), List.of(DATA), 1, "cluster");
    }

    private static LogStore.Setup setup(SimulatedDisk disk) {
        SeededRandomness random = new SeededRandomness(1);
        SimulatedClock clock = new SimulatedClock();
        LogEnvironment owner = new LogEnvironment(disk, clock, random, FAULTS, 10);
        return new LogStore.Setup(disk, clock, random, FAULTS, _ -> owner,
                _ -> LogConfig.DEFAULT, 1, MANY.size(), new StopRequest());
    }
}
