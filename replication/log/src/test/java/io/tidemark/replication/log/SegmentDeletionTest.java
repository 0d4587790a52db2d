package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogRecovery.CheckpointedOffsets;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SegmentDeletionTest {
    private static final Path DIRECTORY = Path.of("/data/t-0");

    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDisk below = new SimulatedDisk(1).withClock(clock);
    private boolean isFull;

    /** A new name may need another block for its directory. */
    private Disk withoutRenamesWhileFull() {
        return (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class},
                (_, method, arguments) -> {
                    if (isFull && method.getName().equals("rename"))
                        throw new FileSystemException(arguments[0].toString(), null,
                                "No space left on device");
                    try {
                        return method.invoke(below, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @Test
    void aPowerFailureDuringACleanStartLeavesNoGap() {
        Seeds.forEach(100, new CleanStartCrashWorld()::accept);
    }

    @Test
    void crashesDuringADeletionLeaveNoGap() {
        LongStream.range(0, 500).forEach(seed -> assertThatCode(() -> new DeletionCrashWorld().accept(seed))
                .as("seed %d", seed).doesNotThrowAnyException());
    }

    @Test
    void segmentsAreDeletedFromADiskWithoutSpaceForTheirNewNames() throws IOException {
        below.createDirectories(DIRECTORY);
        LogEnvironment owner = new LogEnvironment(withoutRenamesWhileFull(), clock, new SeededRandomness(1),
                IllegalStateException::new, 16);
        SegmentFiles files = new SegmentFiles(DIRECTORY, owner, (_, cause) -> {
            throw new AssertionError(cause);
        });
        LogConfig batchInEachSegment = LogConfig.DEFAULT
                .with(new Rolling(100, Long.MAX_VALUE, 0, 1 << 20, 4_096));
        PartitionLog log = new LogRecovery(files, batchInEachSegment, CheckpointedOffsets.NOTHING).open();
        for (int i = 0; i < 3; i++)
            log.append(Batches.of(clock.wallMs(), new byte[10]), 0, AppendOrigin.CLIENT);
        log.flush();
        log.advanceHighWatermark(3);

        isFull = true;
        SegmentDeletion deletion = log.advanceLogStartOffset(2);
        deletion.mark();
        deletion.remove();

        assertThat(below.names(DIRECTORY)).filteredOn(each -> each.contains(SegmentFiles.LOG))
                .containsExactly("00000000000000000002.log");
    }
}
