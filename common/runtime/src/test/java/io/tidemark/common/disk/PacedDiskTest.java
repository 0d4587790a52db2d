package io.tidemark.common.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.DirtyLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class PacedDiskTest {
    private static final int MIB = 1 << 20;
    private static final WriteLimits LIMITS = new WriteLimits(16 * MIB, false, 20, 2 * MIB, 1, true);
    private static final FaultHandler FAULTS = (message, cause) -> {
        throw new AssertionError(message, cause);
    };

    private final ShardGroup shards = ShardGroup.start(1, FAULTS);
    private final ExecutorService others = Executors.newCachedThreadPool();
    private final CompletableFuture<Void> thawed = new CompletableFuture<>();
    private final CompletableFuture<IOException> reported = new CompletableFuture<>();
    private final AtomicLong writtenBack = new AtomicLong();
    private final Path frozen;
    private final Path healthy;
    private final Path segment;
    private final DirectoryWrites writes;
    private PacedDisk disk;
    private volatile boolean failsOnce;

    PacedDiskTest(@TempDir Path root) throws IOException {
        frozen = Files.createDirectory(root.resolve("frozen"));
        healthy = Files.createDirectory(root.resolve("healthy"));
        segment = frozen.resolve("0.log");
        disk = new PacedDisk(new FreezingDisk(), List.of(frozen, healthy), shards.all(), LIMITS,
                SystemClock.INSTANCE, FAULTS);
        writes = disk.writesTo(frozen);
        writes.onFailure(reported::complete);
    }

    /** Its appends hang in one directory, and its write-back in both. */
    private final class FreezingFile extends ForwardingDiskFile {
        private final boolean isFrozen;

        FreezingFile(DiskFile file, Path path) {
            super(file);
            isFrozen = path.startsWith(frozen);
        }

        @Override
        public void append(ByteBuffer buffer) throws IOException {
            if (isFrozen)
                hang();
            file.append(buffer);
        }

        @Override
        public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
            for (int i = from; i < from + count; i++)
                append(buffers[i]);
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
            return new FreezingFile(super.open(file, mode), file);
        }

        @Override
        public DirtyLimits dirtyLimits(Path path) {
            return new DirtyLimits(Integer.MAX_VALUE, 48 * MIB, Integer.MAX_VALUE, Integer.MAX_VALUE);
        }
    }

    @AfterEach
    void close() throws InterruptedException {
        thawed.complete(null);
        others.close();
        shards.close(10_000);
    }

    private <T> Future<T> onShard(Callable<T> work) {
        return shards.shard(0).eventLoop().submit(work);
    }

    /** Reuses the buffer afterwards, as callers do. */
    private Path append(Path path, byte[] bytes) throws IOException {
        byte[] reused = bytes.clone();
        try (DiskFile file = disk.open(path, Disk.Mode.APPEND)) {
            file.append(ByteBuffer.wrap(reused));
        }
        Arrays.fill(reused, (byte) 0);
        return path;
    }

    private void thawAndAwait(DirectoryWrites directory) throws Exception {
        CompletableFuture<Void> unblocked = new CompletableFuture<>();
        onShard(() -> {
            directory.whenUnblocked(() -> unblocked.complete(null));
            return thawed.complete(null);
        }).get();
        unblocked.get();
    }

    private static void assertWaits(Future<?> work) {
        assertThatThrownBy(() -> work.get(100, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
    }

    @Test
    void shardLeavesHungWritesBehindAndTheyCompleteInOrder() throws Exception {
        byte[] bytes = new byte[MIB];
        new Random(1).nextBytes(bytes);
        onShard(() -> append(segment, Arrays.copyOf(bytes, 300_001))).get();
        onShard(() -> append(segment, Arrays.copyOfRange(bytes, 300_001, MIB))).get();
        assertThat(onShard(() -> writes.isBlocked() && disk.exists(segment)).get()).isTrue();
        assertThat(onShard(() -> disk.size(append(healthy.resolve("0.log"), bytes))).get()).isEqualTo(MIB);

        thawAndAwait(writes);
        assertThat(segment).hasBinaryContent(bytes);
        assertThat(onShard(writes::isBlocked).get()).isFalse();
    }

    @Test
    void shardBlocksUnlessWritesAreQueued() throws Exception {
        disk = new PacedDisk(new FreezingDisk(), List.of(frozen), shards.all(),
                new WriteLimits(16 * MIB, false, 20, 2 * MIB, 1, false), SystemClock.INSTANCE,
                FAULTS);
        DirectoryWrites only = disk.writesTo(frozen);
        assertThat(onShard(only::isQueued).get()).isFalse();
        Future<Path> appending = onShard(() -> append(segment, new byte[1]));
        assertWaits(appending);
        thawed.complete(null);
        assertThat(appending.get()).hasSize(1);
    }

    @Test
    void nobodySeesAFileWithoutItsIncompleteWrites() throws Exception {
        try (DiskFile file = onShard(() -> disk.open(segment, Disk.Mode.APPEND)).get()) {
            onShard(() -> {
                file.append(new ByteBuffer[] {ByteBuffer.allocate(3), ByteBuffer.allocate(0),
                    ByteBuffer.allocate(4)}, 0, 3);
                return file;
            }).get();
            List<Future<Long>> sizes = List.of(others.submit(file::size),
                    others.submit(() -> disk.size(segment)), others.submit(() -> {
                        file.force();
                        return Files.size(segment);
                    }), onShard(() -> (long) file.read(ByteBuffer.allocate(7), 0)));
            sizes.forEach(PacedDiskTest::assertWaits);
            thawed.complete(null);
            for (Future<Long> each : sizes)
                assertThat(each.get()).isEqualTo(7);
        }
    }

    @Test
    void lateErrorFailsTheDirectoryBeforeTheShardContinuesAndLeavesNoGap() throws Exception {
        failsOnce = true;
        onShard(() -> append(append(segment, new byte[1]), new byte[1])).get();
        thawAndAwait(writes);
        assertThat(reported).isCompleted();
        assertThat(segment).isEmptyFile();
    }

    @ParameterizedTest
    @CsvSource({"3, " + MIB, WriteQueue.MAX_WRITES + ", 1"})
    void shardWaitsAtTheBoundsOfItsQueue(int appends, int bytes) throws Exception {
        Future<Path> appending = onShard(() -> {
            for (int i = 0; i < appends; i++)
                append(segment, new byte[bytes]);
            return segment;
        });
        assertWaits(appending);
        thawed.complete(null);
        assertThat(disk.size(appending.get())).isEqualTo((long) appends * bytes);
    }

    @Test
    void rateFallsWithTheDirtyBytesAndReturnsWithTheirWriteBack() throws Exception {
        DirectoryWrites paced = disk.writesTo(healthy);
        List<Double> rates = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            append(healthy.resolve(i % 3 + ".log"), new byte[MIB]);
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
        disk = new PacedDisk(new FreezingDisk(), List.of(healthy), shards.all(),
                new WriteLimits(16 * MIB, true, 20, 2 * MIB, 1, true), SystemClock.INSTANCE, FAULTS);
        DirectoryWrites paced = disk.writesTo(healthy);
        append(healthy.resolve("0.log"), new byte[40 * MIB]);
        while (paced.bytesPerMs() != Double.POSITIVE_INFINITY && !Thread.interrupted())
            Thread.onSpinWait();
        assertThat(paced.bytesPerMs()).isInfinite();
        assertThat(paced.stalledMs()).isZero();
        assertThat(paced.isBehind()).isTrue();

        append(healthy.resolve("0.log"), new byte[4 * MIB]);
        assertThat(paced.bytesPerMs()).isFinite().isPositive();
        append(healthy.resolve("0.log"), new byte[4 * MIB]);
        assertThat(paced.bytesPerMs()).isZero();
        assertThat(paced.dirtyBytes()).isGreaterThanOrEqualTo(paced.dirtyLimitBytes());
    }

    @Test
    void onlyADerivedLimitAllowsBorrowing() {
        assertThat(WriteLimits.of(-1, 1, 1, 1, false).mayBorrow()).isTrue();
        assertThat(WriteLimits.of(64 * MIB, 1, 1, 1, false).mayBorrow()).isFalse();
    }

    @Test
    void errorOfTheWriteBackFailsTheDirectory() throws Exception {
        disk.writesTo(healthy).onFailure(reported::complete);
        failsOnce = true;
        append(healthy.resolve("0.log"), new byte[8 * MIB]);
        thawed.complete(null);
        assertThat(reported.get()).hasMessage("Input/output error");
    }
}
