package io.tidemark.replication.cold;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryLoadsTest {
    private static final int PASSED_RANGES = 100;

    private final List<Path> evicted = new ArrayList<>();
    private final Disk disk = new ForwardingDisk(new SimulatedDisk(1)) {
        @Override
        public DiskFile open(Path file, Mode mode) throws IOException {
            evicted.add(file);
            return super.open(file, mode);
        }
    };

    @ParameterizedTest
    @CsvSource({"0, " + DirectoryLoads.MIN_KEPT_RANGES, "90, 90", "1000, " + PASSED_RANGES})
    void backfillEvictsOnlyItsOldestRangesBeyondTheLimit(long keptMib, int keptRanges) {
        DirectoryLoads loads = new DirectoryLoads(new SimulatedScheduler(1).shard("shard"), disk,
                new ReadThreads(Runnable::run, Runnable::run), keptMib << 20);
        List<Path> files = IntStream.range(0, PASSED_RANGES).mapToObj(i -> Path.of("/" + i + ".log"))
                .toList();
        files.forEach(each -> loads.passed(each, 0, DirectoryLoads.RANGE_BYTES));

        loads.add(ColdReader.background(() -> {}), "next", () -> _ -> {});

        assertThat(evicted).isEqualTo(files.subList(0, PASSED_RANGES - keptRanges));
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void nothingIsEvictedWhereTheSystemDoesNotTellWhatIsCached(boolean isHidden, int diskReads)
            throws IOException {
        SimulatedDisk simulated = new SimulatedDisk(1);
        Path segment = Path.of("/0.log");
        DiskFile file = simulated.open(segment, Disk.Mode.APPEND);
        file.append(ByteBuffer.allocate(DirectoryLoads.RANGE_BYTES));
        List<String> misses = new ArrayList<>();
        simulated.pageCache().onMiss(misses::add);
        if (isHidden)
            simulated.pageCache().hide();
        DirectoryLoads loads = new DirectoryLoads(new SimulatedScheduler(1).shard("shard"), simulated,
                new ReadThreads(Runnable::run, Runnable::run), 0);
        for (int i = 0; i < PASSED_RANGES; i++) loads.passed(segment, 0, DirectoryLoads.RANGE_BYTES);

        loads.add(ColdReader.background(() -> {}), "next", () -> _ -> {});
        file.read(ByteBuffer.allocate(1), 0);

        assertThat(misses).hasSize(diskReads);
    }
}
