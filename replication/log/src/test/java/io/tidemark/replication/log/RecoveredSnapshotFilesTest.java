package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Files that recovery deletes stay deleted after a power failure. */
class RecoveredSnapshotFilesTest {
    private static final int SEEDS = 50;
    private static final FaultHandler FAULTS = (broken, cause) -> new IllegalStateException(broken, cause);
    private static final Path DATA = Path.of("/data");
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Path FIRST_SEGMENT = DATA.resolve("t-0/00000000000000000000.log");

    @Test
    void aSnapshotOfADroppedSegmentDoesNotComeBack() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            SimulatedDisk disk = new SimulatedDisk(seed);
            SeededRandomness random = new SeededRandomness(seed);
            PartitionLog log = open(disk, random).create(PARTITION, new Uuid(1, 1));
            for (int i = 0; i < 10; i++)
                log.append(Batches.idempotent(7, (short) 0, i, 1, new byte[100]), 0, AppendOrigin.CLIENT);
            log.write();
            log.flushing().prepare().run();
            assertThat(log.parts().segments().count()).isGreaterThan(2);
            disk.processCrash();
            disk.restart();
            try (DiskFile torn = disk.open(FIRST_SEGMENT, Disk.Mode.APPEND)) {
                torn.truncate(torn.size() - 1);
            }

            long end = Objects.requireNonNull(open(disk, random).log(PARTITION)).logEndOffset();
            assertThat(end).isLessThan(9);
            disk.powerFailure(random);
            disk.restart();
            assertThat(new ProducerSnapshots(disk, DATA.resolve("t-0")).latestOffset()).as("seed %s", seed)
                    .isLessThanOrEqualTo(end);
        }
    }

    @Test
    void recoveryLeavesTheSyncsOfItsSnapshotsToTheNextFlush() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(1);
        SeededRandomness random = new SeededRandomness(1);
        PartitionLog log = open(disk, random).create(PARTITION, new Uuid(1, 1));
        for (int i = 0; i < 10; i++)
            log.append(Batches.idempotent(7, (short) 0, i, 1, new byte[100]), 0, AppendOrigin.CLIENT);
        log.write();
        ProducerSnapshots snapshots = new ProducerSnapshots(disk, log.directory());
        long offset = log.parts().segments().active().baseOffset();
        disk.processCrash();
        disk.restart();
        disk.faults().failNext(DiskOperation.FORCE, snapshots.file(offset).temporary());

        Objects.requireNonNull(open(disk, random).log(PARTITION)).flush();
        disk.powerFailure(random);
        disk.restart();

        ProducerStates states = new ProducerStates();
        snapshots.read(offset, states);
        assertThat(states.producerIdCount()).isOne();
    }

    private static LogStore open(SimulatedDisk disk, SeededRandomness random) throws Exception {
        SimulatedClock clock = new SimulatedClock();
        LogConfig config = LogConfig.DEFAULT.with(new Rolling(400, Long.MAX_VALUE, 0, 10 << 20, 0));
        LogEnvironment owner = new LogEnvironment(disk, clock, random, FAULTS, 10);
        return LogStore.open(
                new LogStore.Setup(disk, clock, random, FAULTS, _ -> owner, _ -> config, 1), List.of(DATA), 1,
                "cluster");
    }
}
