package io.tidemark.replication.cold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.record.FileBytes;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.DiskOperation;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ColdReadsTest {
    private static final Path LOG = Path.of("/data/t-0");
    private static final Path HUNG_LOG = Path.of("/hung/t-1");

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final Queue<Runnable> live = new ArrayDeque<>();
    private final Queue<Runnable> backfill = new ArrayDeque<>();
    private final ColdReads cold = ColdReads.of(scheduler.shard("shard"), disk, scheduler.clock(), 0,
            path -> LOG.startsWith(path) ? new ReadThreads(live::add, backfill::add)
                    : new ReadThreads(_ -> {}, _ -> {}));
    private final List<String> loaded = new ArrayList<>();
    private final List<Integer> woken = new ArrayList<>();

    @Test
    void readersAndJobsTakeTurns() {
        load(LOG, "a", ReadPriority.BACKFILL, 8);
        load(LOG, "b", ReadPriority.BACKFILL, 2);
        cold.yieldToReaders(LOG, () -> loaded.add("J"));
        run(backfill);
        assertThat(String.join("", loaded)).isEqualTo("aaaaabJabaa");
    }

    @Test
    void backfillsKeepOneThreadWhileALiveReaderWaits() {
        load(LOG, "follower", ReadPriority.LIVE, 1);
        load(LOG, "a", ReadPriority.BACKFILL, 10);
        assertThat(backfill).hasSize(1);
        run(live);
        assertThat(backfill).hasSize(ReadThreads.THREADS);
    }

    @Test
    void aHungDirectoryDoesNotDelayAnother() {
        load(HUNG_LOG, "a", ReadPriority.BACKFILL, LoadLane.MAX_LOADS);
        load(LOG, "a", ReadPriority.BACKFILL, 3);
        run(backfill);
        assertThat(loaded).hasSize(3);
    }

    @Test
    void partitionsBeyondAReadersLimitAreWokenInOrder() {
        int max = LoadLane.MAX_LOADS_PER_READER;
        load(LOG, "a", ReadPriority.BACKFILL, max + 2);
        run(backfill);
        assertThat(loaded).hasSize(max);
        assertThat(woken).hasSize(max + 2).containsSequence(max / 2 - 1, max, max + 1);
    }

    @Test
    void readersBeyondTheLimitOfAllAreWokenToo() {
        for (int i = 0; i <= LoadLane.MAX_LOADS; i++) load(LOG, "reader " + i, ReadPriority.LIVE, 1);
        run(live);
        assertThat(loaded).hasSize(LoadLane.MAX_LOADS);
        assertThat(woken).hasSize(LoadLane.MAX_LOADS + 1);
    }

    @Test
    void aLongScanNeedsFewAttempts() throws IOException {
        int size = ColdReads.LONG_SCAN_BYTES + (4 << 20);
        SharedFile file = evictedFile(size);
        int attempts = 1;
        for (; attempts < 100 && !scan(file, size); attempts++) run(backfill);
        assertThat(attempts).isBetween(2, 12);
    }

    @Test
    void theNextAttemptThrowsTheFailureOfALoad() throws IOException {
        SharedFile file = evictedFile(100);
        assertThat(scan(file, 100)).isFalse();
        disk.faults().failNext(DiskOperation.READ, Path.of("/"));
        run(backfill);
        assertThatThrownBy(() -> scan(file, 100)).isInstanceOf(IOException.class);
    }

    @Test
    void loadsThatTheSystemDoesNotConfirmAreForgotten() throws IOException {
        disk.pageCache().hide();
        SharedFile file = evictedFile(100);
        assertThat(scan(file, 100)).isFalse();
        for (int i = 0; i <= ClosedFiles.MAX_ASSUMED; i++) {
            assertThat(mayOpen(i)).isFalse();
            run(backfill);
        }
        assertThat(List.of(scan(file, 100), mayOpen(1), mayOpen(0))).containsExactly(true, true, false);
        scheduler.runForMs(Duration.ofNanos(CachedPages.ASSUMED_NANOS).toMillis(), 100);
        assertThat(List.of(scan(file, 100), mayOpen(1))).containsOnly(false);
    }

    private boolean mayOpen(int number) {
        return cold.attempt(LOG, ColdReader.background(() -> {}), () -> {
            cold.requireName(LOG.resolve(number + ".log"));
            return true;
        }) != null;
    }

    private SharedFile evictedFile(int size) throws IOException {
        DiskFile file = disk.open(Path.of("/file"), Disk.Mode.APPEND);
        file.append(ByteBuffer.allocate(size));
        disk.pageCache().evictPages();
        return cold.share(file, LOG);
    }

    private boolean scan(SharedFile file, int size) throws IOException {
        return cold.attempt(LOG, ColdReader.background(() -> {}), () -> {
            FileBytes bytes = cold.scan(file, size);
            for (int at = 0; at < size; at += ColdReads.BLOCK_BYTES)
                bytes.read(ByteBuffer.allocate(1), at, 1);
            return true;
        }) != null;
    }

    private void load(Path log, String reader, ReadPriority priority, int partitions) {
        IntStream.range(0, partitions)
                .forEach(i -> cold.attempt(log, new ColdReader(reader, priority, () -> woken.add(i)), () -> {
                    cold.load(List.of(reader, i), () -> _ -> loaded.add(reader));
                    return true;
                }));
    }

    private void run(Queue<Runnable> tasks) {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
            scheduler.runForMs(0, 100);
        }
    }
}
