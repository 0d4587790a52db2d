package io.tidemark.replication.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.disk.WriteLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tails on real threads and a real disk, since a simulation runs each task without an interruption. */
@Timeout(120)
class TailRaceTest {
    private static final FaultHandler FAULTS = (message, cause) -> {
        throw new AssertionError(message, cause);
    };
    /** The memory is so small that appends evict the chunks which readers are copying. */
    private static final TailLimits LIMITS = new TailLimits(256 << 10, true, 64 << 10, 16 << 10, 128 << 10, 4,
            0, 0, 4);
    private static final int LOGS = 4;
    private static final int FILE_BYTES = 6 << 20;
    private static final int MAX_UNCOMMITTED_BYTES = 100_000;

    private final ShardGroup shards = ShardGroup.start(2, FAULTS);
    private final ExecutorService readers = Executors.newCachedThreadPool();
    private final byte[] content = new byte[FILE_BYTES];
    private final Path directory;
    private final TailDisk disk;

    TailRaceTest(@TempDir Path directory) {
        this.directory = directory;
        new Random(1).nextBytes(content);
        DiskThreads threads = DiskThreads.of(FAULTS);
        List<Path> paths = List.of(directory);
        disk = new TailDisk(
                new PacedDisk(OsDisk.INSTANCE, paths, WriteLimits.of(0, 1, 1), SystemClock.INSTANCE, threads),
                paths, shards.all(),
                new TailDisk.Setup(LIMITS, SystemClock.INSTANCE, SystemRandomness.INSTANCE,
                        shards.shard(0), threads));
        disk.writerOf(directory).begin(new DirectoryWriter.Owner() {
            @Override
            public boolean hasDiskSpace() {
                return true;
            }

            @Override
            public void markJournal(boolean isInUse) {}

            @Override
            public void failed(IOException cause) {}
        });
    }

    @AfterEach
    void close() throws Exception {
        readers.close();
        shards.close(10_000);
        disk.writerOf(directory).close();
    }

    /** Appends {@link #content} to one file, in pieces of any size. */
    private final class Appender {
        private final Path path;
        private final EventLoopShard shard;
        private final TailFile file;
        private final boolean isSynced;
        private final Random random;
        private final CompletableFuture<Void> committed = new CompletableFuture<>();
        private int committedBytes;

        Appender(int number) throws Exception {
            path = Files.createDirectory(directory.resolve("log-" + number)).resolve("0.log");
            shard = shards.shard(number % 2);
            file = (TailFile) shard.eventLoop().submit(() -> disk.open(path, Disk.Mode.APPEND)).get();
            isSynced = number > 0;
            random = new Random(number);
        }

        void append() {
            int size = (int) file.size();
            if (size == FILE_BYTES || size - committedBytes > MAX_UNCOMMITTED_BYTES)
                return;
            int end = Math.min(FILE_BYTES, size + 1 + random.nextInt(1 << random.nextInt(17)));
            file.append(ByteBuffer.wrap(content, size, end - size));
            file.commit(new Commit() {
                @Override
                public boolean isSynced() {
                    return isSynced;
                }

                @Override
                public void syncPrerequisites() {}

                @Override
                public void completed(@Nullable IOException failure) {
                    if (failure != null)
                        committed.completeExceptionally(failure);
                    else
                        shard.execute(() -> continueAfter(end));
                }
            });
            shard.execute(this::append);
        }

        private void continueAfter(int end) {
            committedBytes = end;
            if (end == FILE_BYTES)
                committed.complete(null);
            append();
        }

        /** Returns how many reads it has checked. */
        int readMeanwhile() throws IOException {
            Random positions = new Random(1);
            int reads = 0;
            for (; !committed.isDone(); reads++) {
                int size = (int) file.size();
                int from = Math.max(0, size - positions.nextInt(MAX_UNCOMMITTED_BYTES));
                ByteBuffer read = ByteBuffer.allocate(size - from);
                file.read(read, from);
                assertThat(read.flip()).isEqualTo(ByteBuffer.wrap(content, from, size - from));
                if (reads % 64 == 0)
                    assertThat(disk.size(path)).isGreaterThanOrEqualTo(size);
            }
            return reads;
        }
    }

    @Test
    void readersAndFilesGetEveryByteWhileChunksAreSealedWrittenAndEvicted() throws Exception {
        List<Appender> appenders = new ArrayList<>();
        for (int i = 0; i < LOGS; i++)
            appenders.add(new Appender(i));
        List<Future<Integer>> reads = appenders.stream().map(each -> readers.submit(each::readMeanwhile))
                .toList();
        appenders.forEach(each -> each.shard.execute(each::append));
        for (int i = 0; i < LOGS; i++) {
            appenders.get(i).committed.get();
            assertThat(reads.get(i).get()).isPositive();
        }

        Disk replayed = JournaledView.of(OsDisk.INSTANCE, directory);
        for (Appender each : appenders)
            assertThat(replayed.size(each.path)).isEqualTo(FILE_BYTES);
        disk.writerOf(directory).closeCleanly();
        for (Appender each : appenders)
            assertThat(each.path).hasBinaryContent(content);
        assertThat(disk.writerOf(directory).tailRoomBytes()).isEqualTo(LIMITS.memoryBytes());
    }
}
