package io.tidemark.replication.pages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CachedPagesTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final CachedPages pages;

    CachedPagesTest() throws IOException {
        DiskFile file = disk.open(Path.of("/segment"), Disk.Mode.APPEND);
        file.append(ByteBuffer.allocate(100_000));
        pages = new CachedPages(file, clock, new ReadThreads(Runnable::run, Runnable::run));
    }

    @Test
    void anAnswerHoldsForItsOwnRangeOnly() throws IOException {
        assertThat(pages.isCached(20_000, 50_000)).isTrue();
        disk.pageCache().evictPages();

        assertThat(pages.cachedUntil(30_000, 90_000)).isEqualTo(50_000);
        assertThat(pages.isCached(0, 30_000)).isFalse();
    }

    @Test
    void aRangeThatHasGrownExpiresWithItsOldestPart() throws IOException {
        assertThat(pages.isCached(0, 50_000)).isTrue();
        clock.advanceMs(Duration.ofNanos(CachedPages.CONFIRMED_NANOS).toMillis() - 1);
        assertThat(pages.isCached(50_000, 90_000)).isTrue();
        disk.pageCache().evictPages();

        assertThat(pages.isCached(0, 90_000)).isTrue();
        clock.advanceMs(1);
        assertThat(pages.isCached(0, 90_000)).isFalse();
    }

    @Test
    void aLoadReadsOnlyWhatItsScanHasLeftOut() throws IOException {
        disk.pageCache().evictPages();
        ByteBuffer buffer = ByteBuffer.allocate(100_000);

        assertThat(pages.load(0, 100_000, buffer, () -> pages.load(0, 65_536, ByteBuffer.allocate(65_536))))
                .isTrue();

        assertThat(buffer.position()).isEqualTo(100_000 - 65_536);
        assertThat(pages.isCached(0, 100_000)).isTrue();
    }

    @Test
    void theEvictionOfLoadedPagesIsNoticedAtOnce() throws IOException {
        assertThat(pages.load(0, 50_000, ByteBuffer.allocate(50_000))).isTrue();
        assertThat(pages.isCached(0, 50_000)).isTrue();
        disk.pageCache().evictPages();

        assertThat(pages.isCached(0, 50_000)).isFalse();
    }
}
