package io.tidemark.replication.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which chunks stay on the disk, and which of them in the page cache. */
class ChunkCacheTest {
    private static final Path DIRECTORY = Path.of("/cache");
    private static final ByteBuffer BATCH = Batches.of(0, new byte[100]);

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final CacheFiles files = new CacheFiles(disk, DIRECTORY);
    private final List<RemoteChunk> all = new ArrayList<>();
    private long roomForChunks = 40;
    private final ChunkCache<Integer> cache = new ChunkCache<>(
            new Transfers(scheduler.shard("shard"), Runnable::run, new StoreHealth(scheduler.clock())),
            () -> roomForChunks * BATCH.remaining());

    @BeforeEach
    void createDirectory() throws IOException {
        disk.createDirectories(DIRECTORY);
    }

    /** Adds the next chunk, and returns its number. */
    private int download() throws IOException {
        all.add(RemoteChunk.write(files, new DownloadedBatches(BATCH)));
        cache.add(all.size() - 1, all.getLast());
        return all.size() - 1;
    }

    private List<Integer> loaded() {
        return IntStream.range(0, all.size()).filter(each -> all.get(each).isLoaded()).boxed().toList();
    }

    private long kept() {
        return IntStream.range(0, all.size()).filter(each -> cache.get(each) != null).count();
    }

    @Test
    void aReaderLeavesOnlyItsLastChunksInThePageCache() throws IOException {
        for (int i = 0; i < 100; i++) {
            cache.get(download());
            cache.passed(all.getLast());
        }
        assertThat(loaded()).containsExactly(98, 99);
        assertThat(kept()).isEqualTo(roomForChunks);
    }

    @Test
    void aQuarterOfTheCacheIsForChunksThatWereNotReadYet() throws IOException {
        for (int i = 0; i < 10; i++)
            download();
        assertThat(cache.roomAhead()).isZero();
        cache.passed(all.getFirst());
        assertThat(cache.roomAhead()).isEqualTo(BATCH.remaining());
    }

    @Test
    void aChunkThatNobodyUsesLeavesThePageCache() throws IOException {
        download();
        download();
        scheduler.runForMs(3 * ChunkCache.IDLE_MS, 100, ChunkCache.IDLE_MS / 2, () -> cache.get(1));
        assertThat(loaded()).containsExactly(1);
        scheduler.runForMs(3 * ChunkCache.IDLE_MS, 100);
        assertThat(loaded()).isEmpty();
        assertThat(kept()).isEqualTo(2);
    }

    @Test
    void aChunkThatNobodyUsesForMinutesLeavesTheDisk() throws IOException {
        download();
        download();
        scheduler.runForMs(900_000, 100, 240_000, () -> cache.get(1));
        assertThat(cache.get(0)).isNull();
        assertThat(cache.get(1)).isNotNull();
        scheduler.runUntilIdle(100);
        assertThat(kept()).isZero();
    }

    @Test
    void smallChunksDoNotUseUpTheFileDescriptors() throws IOException {
        roomForChunks = (100L << 20) / BATCH.remaining() + 1;
        for (int i = 0; i < ChunkCache.MAX_CHUNKS; i++)
            download();
        assertThat(kept()).as("one for each MiB of the shard's part").isEqualTo(100);

        roomForChunks = Integer.MAX_VALUE;
        for (int i = 0; i < ChunkCache.MAX_CHUNKS; i++)
            download();
        assertThat(kept()).isEqualTo(ChunkCache.MAX_CHUNKS);
    }
}
