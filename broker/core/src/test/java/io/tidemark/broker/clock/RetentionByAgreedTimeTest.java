package io.tidemark.broker.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.SimulatedReplicas;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** A log whose records are a day old, with a retention of a week, on a node whose clock runs ahead. */
class RetentionByAgreedTimeTest {
    private static final long DAY_MS = 86_400_000;

    private final SimulatedClock machine = new SimulatedClock();
    private final ClusterClock clock = new ClusterClock(machine, () -> 0);
    private final PartitionLog log = SimulatedReplicas.store(1, new SimulatedDisk(1), clock,
            new SeededRandomness(1), new FailingFaultHandler(), 10, LogConfig.DEFAULT,
            List.of(Path.of("/data")))
            .create(new TopicPartition("t", 0), Uuid.ONE_UUID);

    RetentionByAgreedTimeTest() {
        log.append(Batches.of(machine.wallMs() - DAY_MS, new byte[10]), 0, AppendOrigin.CLIENT);
        log.write();
        log.advanceHighWatermark(1);
    }

    private long firstOffsetAfterRetention() {
        log.applyRetention();
        log.flush();
        log.applyRetention();
        return log.logStartOffset();
    }

    @Test
    void aNodeWhoseClockRunsAheadKeepsWhatTheOthersKeep() {
        clock.onCompared(machine.wallMs(), machine.monotonicNanos(), 0);
        machine.jumpWallMs(30 * DAY_MS);
        assertThat(firstOffsetAfterRetention()).as("after a jump").isZero();
        clock.onCompared(machine.wallMs(), machine.monotonicNanos(), 30 * DAY_MS);
        assertThat(firstOffsetAfterRetention()).as("while it is ahead").isZero();
        machine.advanceMs(7 * DAY_MS);
        assertThat(firstOffsetAfterRetention()).as("when the records are old").isEqualTo(1);
    }

    @Test
    void withoutOtherNodesTheMachinesClockCounts() {
        machine.jumpWallMs(30 * DAY_MS);
        assertThat(firstOffsetAfterRetention()).isEqualTo(1);
    }
}
