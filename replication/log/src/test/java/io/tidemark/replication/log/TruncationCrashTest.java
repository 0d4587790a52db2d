package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** Truncated records stay deleted, even if the process is killed during the truncation and the power fails later. */
class TruncationCrashTest {
    private static final int SEEDS = 40;
    private static final int RECORDS = 10;
    private static final int KEPT = 5;
    private static final FaultHandler FAULTS = (broken, cause) -> new IllegalStateException(broken, cause);
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    @Test
    void noOldRecordComesBackBehindANewOne() throws Exception {
        int interrupted = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (int operation = 1; operation < 30; operation++) {
                SimulatedDisk disk = new SimulatedDisk(seed);
                if (!isKilledInTruncation(disk, operation))
                    continue;
                interrupted++;

                append(log(open(disk)), "new");
                disk.powerFailure(new SeededRandomness(seed));
                disk.restart();
                PartitionLog after = log(open(disk));
                if (after.logEndOffset() <= KEPT)
                    continue;
                assertThat(TestLogDirectory.values(after).get((long) KEPT)).isIn("new", "old");
                if ("new".equals(TestLogDirectory.values(after).get((long) KEPT)))
                    assertThat(after.logEndOffset()).as("seed %s, operation %s", seed, operation)
                            .isEqualTo(KEPT + 1);
            }
        }
        assertThat(interrupted).isGreaterThan(SEEDS);
    }

    /** Whether the process died after the log had become shorter, and before that was synced. */
    private static boolean isKilledInTruncation(SimulatedDisk disk, int operation) throws Exception {
        LogStore store = open(disk);
        PartitionLog log = store.create(PARTITION, new Uuid(1, 1));
        for (int i = 0; i < RECORDS; i++) append(log, "old");
        log.flush();
        disk.faults().crashInNext(operation, CrashKind.PROCESS);
        try {
            store.directories().getFirst().truncate(Map.of(log, (long) KEPT));
            return false;
        } catch (SimulatedCrash killed) {
            disk.faults().heal();
            disk.restart();
        }
        LogStore next = open(disk);
        boolean isCut = log(next).logEndOffset() == KEPT;
        next.close();
        return isCut;
    }

    private static void append(PartitionLog log, String value) {
        log.append(Batches.of(1, value.getBytes(StandardCharsets.UTF_8)), 0, AppendOrigin.CLIENT);
        log.write();
    }

    private static PartitionLog log(LogStore store) {
        return Objects.requireNonNull(store.log(PARTITION));
    }

    private static LogStore open(SimulatedDisk disk) throws Exception {
        SeededRandomness random = new SeededRandomness(1);
        LogEnvironment owner = new LogEnvironment(disk, new SimulatedClock(), random, FAULTS, 10);
        return LogStore.open(new LogStore.Setup(disk, new SimulatedClock(), random, FAULTS, _ -> owner,
                _ -> LogConfig.DEFAULT, 1), List.of(Path.of("/data")), 1, "cluster");
    }
}
