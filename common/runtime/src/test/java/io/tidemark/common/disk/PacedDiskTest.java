package io.tidemark.common.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.DirtyLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PacedDiskTest {
    private static final int MIB = 1 << 20;
    private static final WriteLimits LIMITS = new WriteLimits(16 * MIB, false, 1);
    private static final FaultHandler FAULTS = (message, cause) -> {
        throw new AssertionError(message, cause);
    };

    private final CompletableFuture<Void> thawed = new CompletableFuture<>();
    private final CompletableFuture<IOException> reported = new CompletableFuture<>();
    private final AtomicLong writtenBack = new AtomicLong();
    private final Path directory;
    private PacedDisk disk;
    private volatile boolean failsOnce;

    PacedDiskTest(@TempDir Path root) {
        directory = root;
        disk = new PacedDisk(new FreezingDisk(), List.of(directory), LIMITS, SystemClock.INSTANCE,
                DiskThreads.of(FAULTS));
    }

    /** Its write-back hangs. */
    private final class FreezingFile extends ForwardingDiskFile {
        FreezingFile(DiskFile file) {
            super(file);
        }

        @Override
        public void writeBack(long position, long length) throws IOException {
            hang();
            writtenBack.addAndGet(length);
        }

        private void hang() throws IOException {
            thawed.join();
            if (failsOnce) {
                failsOnce = false;
                throw new IOException("Input/output error");
            }
        }
    }

    private final class FreezingDisk extends ForwardingDisk {
        FreezingDisk() {
            super(OsDisk.INSTANCE);
        }

        @Override
        public DiskFile open(Path file, Mode mode) throws IOException {
            return new FreezingFile(super.open(file, mode));
        }

        @Override
        public DirtyLimits dirtyLimits(Path path) {
            return new DirtyLimits(Integer.MAX_VALUE, 48 * MIB, Integer.MAX_VALUE, Integer.MAX_VALUE);
        }
    }

    @AfterEach
    void close() {
        thawed.complete(null);
    }

    private void append(Path path, byte[] bytes) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.APPEND)) {
            file.append(ByteBuffer.wrap(bytes));
        }
    }

    @Test
    void rateFallsWithTheDirtyBytesAndReturnsWithTheirWriteBack() throws Exception {
        DirectoryWrites paced = disk.writesTo(directory);
        List<Double> rates = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            append(directory.resolve(i % 3 + ".log"), new byte[MIB]);
            rates.add(paced.bytesPerMs());
        }
        assertThat(rates.subList(0, 8)).containsOnly(Double.POSITIVE_INFINITY);
        assertThat(rates.subList(7, 16).reversed()).isSorted().doesNotHaveDuplicates().startsWith(0.0);
        while (paced.stalledMs() == 0)
            Thread.onSpinWait();

        thawed.complete(null);
        while (paced.bytesPerMs() != Double.POSITIVE_INFINITY)
            Thread.onSpinWait();
        assertThat(writtenBack.get()).isBetween(8L * MIB, 16L * MIB);
        assertThat(paced.stalledMs()).isZero();
    }

    @Test
    void burstBeyondTheShareIsNeitherSlowedDownNorStalledWhileTheSystemHasRoom() throws Exception {
        disk = new PacedDisk(new FreezingDisk(), List.of(directory), new WriteLimits(16 * MIB, true, 1),
                SystemClock.INSTANCE, DiskThreads.of(FAULTS));
        DirectoryWrites paced = disk.writesTo(directory);
        append(directory.resolve("0.log"), new byte[40 * MIB]);
        while (paced.bytesPerMs() != Double.POSITIVE_INFINITY && !Thread.interrupted())
            Thread.onSpinWait();
        assertThat(paced.bytesPerMs()).isInfinite();
        assertThat(paced.stalledMs()).isZero();
        assertThat(paced.isBehind()).isTrue();

        append(directory.resolve("0.log"), new byte[4 * MIB]);
        assertThat(paced.bytesPerMs()).isFinite().isPositive();
        append(directory.resolve("0.log"), new byte[4 * MIB]);
        assertThat(paced.bytesPerMs()).isZero();
        assertThat(paced.dirtyBytes()).isGreaterThanOrEqualTo(paced.dirtyLimitBytes());
    }

    @Test
    void onlyADerivedLimitAllowsBorrowing() {
        assertThat(WriteLimits.of(-1, 1, 1).mayBorrow()).isTrue();
        assertThat(WriteLimits.of(64 * MIB, 1, 1).mayBorrow()).isFalse();
    }

    @Test
    void errorOfTheWriteBackFailsTheDirectory() throws Exception {
        disk.writesTo(directory).onFailure(reported::complete);
        failsOnce = true;
        append(directory.resolve("0.log"), new byte[8 * MIB]);
        thawed.complete(null);
        assertThat(reported.get()).hasMessage("Input/output error");
    }
}
