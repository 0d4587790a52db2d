package io.tidemark.replication.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedDisk;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CacheFilesTest {
    private static final int CHUNK_BYTES = 6 << 20;

    @Test
    void chunksWithLargeBatchesTakeTurnsInASmallHeap() {
        CacheFiles files = new CacheFiles(new SimulatedDisk(1), Path.of("/cache"), 64 << 20);
        ByteBuffer first = files.borrowBuffer(CHUNK_BYTES);

        CompletableFuture<ByteBuffer> second = CompletableFuture
                .supplyAsync(() -> files.borrowBuffer(CHUNK_BYTES));

        assertThat(second).failsWithin(Duration.ofMillis(100));
        files.giveBack(first);
        assertThat(second).succeedsWithin(Duration.ofMinutes(1));
    }
}
