package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.task.StopRequest;
import io.tidemark.replication.directory.LogDirectoryRefusedException;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The power fails while a start deletes the removed segments that a clean stop has left. The log has no gap then. */
public final class CleanStartCrashWorld implements LongConsumer {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);
    private static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final int SEGMENTS = 12;
    private static final LogConfig BATCH_IN_EACH_SEGMENT = LogConfig.DEFAULT
            .with(new LogConfig.Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096));

    @Override
    public void accept(long seed) {
        assertThatNoException().isThrownBy(() -> run(new SimulatedDisk(seed), new SeededRandomness(seed)));
    }

    private static void run(SimulatedDisk disk, SeededRandomness random) throws LogDirectoryRefusedException {
        stopWithRemovedSegments(open(disk));
        disk.faults().crashInNext(1 + random.nextLong(40), CrashKind.POWER);
        try {
            open(disk);
            disk.powerFailure(random);
        } catch (SimulatedCrash earlier) {
            // The disk has applied the power failure.
        }
        disk.restart();

        SegmentList segments = open(disk).create(PARTITION, TOPIC_ID).parts().segments();
        assertThat(segments.count()).isEqualTo(SEGMENTS - segments.first().baseOffset());
    }

    private static void stopWithRemovedSegments(LogStore store) {
        PartitionLog log = store.create(PARTITION, TOPIC_ID);
        for (int i = 0; i < SEGMENTS; i++)
            log.append(Batches.ofSize(1, 1), 0, AppendOrigin.CLIENT);
        log.flush();
        log.advanceHighWatermark(SEGMENTS / 2);
        log.advanceLogStartOffset(SEGMENTS / 2);
        store.closeCleanly(1);
    }

    private static LogStore open(SimulatedDisk disk) throws LogDirectoryRefusedException {
        SimulatedClock clock = new SimulatedClock();
        SeededRandomness random = new SeededRandomness(1);
        FaultHandler faults = new FailingFaultHandler();
        LogEnvironment owner = new LogEnvironment(disk, clock, random, faults, 16);
        return LogStore.open(new LogStore.Setup(disk, clock, random, faults, _ -> owner,
                _ -> BATCH_IN_EACH_SEGMENT, 1, 1, new StopRequest()), List.of(Path.of("/data")), 1,
                "cluster");
    }
}
