package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** A new log exists completely, or is created again. */
class LogCreationTest {
    private static final int SEEDS = 20;
    private static final FaultHandler FAULTS = (broken, cause) -> new IllegalStateException(broken, cause);
    private static final Path DATA = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 1);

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

    private static Uuid topicId(SimulatedDisk disk, LogStore store) throws Exception {
        PartitionLog log = Objects.requireNonNull(store.log(PARTITION));
        return Objects.requireNonNull(PartitionMetadata.read(disk, log.directory())).topicId();
    }

    private static LogStore open(SimulatedDisk disk) throws Exception {
        SeededRandomness random = new SeededRandomness(1);
        SimulatedClock clock = new SimulatedClock();
        LogEnvironment owner = new LogEnvironment(disk, clock, random, FAULTS, 10);
        return LogStore.open(new LogStore.Setup(disk, clock, random, FAULTS, _ -> owner,
                _ -> LogConfig.DEFAULT, 1), List.of(DATA), 1, "cluster");
    }
}
