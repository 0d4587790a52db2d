package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedCrash;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/** A log crashes while it deletes its first or its last segments, and again while it is recovered. It has no gap then. */
public final class DeletionCrashWorld implements LongConsumer {
    private static final Path DIRECTORY = Path.of("/t-0");
    private static final int SEGMENTS = 12;
    private static final int MIDDLE = SEGMENTS / 2;
    private static final LogConfig BATCH_IN_EACH_SEGMENT = LogConfig.DEFAULT
            .with(new LogConfig.Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096));

    @Override
    public void accept(long seed) {
        try {
            run(new SimulatedDisk(seed), new SeededRandomness(seed));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void run(SimulatedDisk disk, SeededRandomness random) throws IOException {
        PartitionLog log = filledLog(disk);
        boolean isTruncation = random.oneIn(4);
        long recoveryPoint = random.nextInt(MIDDLE + 1);
        for (int crash = 0; crash < 3; crash++) {
            disk.faults().crashInNext(1 + random.nextLong(20),
                    random.oneIn(4) ? CrashKind.PROCESS : CrashKind.POWER);
            try {
                if (crash > 0)
                    open(disk, recoveryPoint);
                else if (isTruncation)
                    new LogTruncation(log).truncateTo(MIDDLE);
                else
                    log.advanceLogStartOffset(MIDDLE).mark();
            } catch (SimulatedCrash expected) {
                disk.restart();
            }
            disk.faults().heal();
        }

        PartitionLog recovered = open(disk, recoveryPoint);
        assertThat(recovered.logStartOffset()).isLessThanOrEqualTo(isTruncation ? 0 : MIDDLE);
        assertThat(recovered.logEndOffset()).isGreaterThanOrEqualTo(isTruncation ? MIDDLE : SEGMENTS);
        for (long offset = recovered.logStartOffset(); offset < recovered.logEndOffset(); offset++)
            assertThat(recovered.parts().segments().hasBaseOffset(offset)).as("segment %d", offset).isTrue();
        assertThat(recovered.parts().producers().states().producerIdCount())
                .isEqualTo(recovered.logEndOffset());
    }

    private static PartitionLog filledLog(SimulatedDisk disk) throws IOException {
        disk.createDirectories(DIRECTORY);
        disk.syncFileSystem(DIRECTORY);
        PartitionLog log = open(disk, 0);
        for (int producerId = 0; producerId < SEGMENTS; producerId++)
            log.append(Batches.idempotent(producerId, (short) 0, 0, 1, new byte[10]), 0, AppendOrigin.CLIENT);
        log.flush();
        log.advanceHighWatermark(MIDDLE);
        return log;
    }

    private static PartitionLog open(SimulatedDisk disk, long recoveryPoint) throws IOException {
        LogEnvironment owner = new LogEnvironment(disk, new SimulatedClock(), new SeededRandomness(1),
                IllegalStateException::new, 16);
        SegmentFiles files = new SegmentFiles(DIRECTORY, owner, (_, cause) -> {
            throw new AssertionError(cause);
        });
        return new LogRecovery(files, BATCH_IN_EACH_SEGMENT,
                new CheckpointedOffsets(0, recoveryPoint, 0, false))
                .withExactStart().open();
    }
}
