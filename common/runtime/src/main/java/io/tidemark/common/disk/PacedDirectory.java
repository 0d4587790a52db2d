package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The write-back and the flushes of one log directory. Safe on any thread. */
final class PacedDirectory implements DirectoryWrites {
    /** A log whose flush is refused tries again a moment later. */
    private static final int MAX_WAITING_FLUSHES = 16_384;

    private final WriteBack writeBack;
    private final @Nullable Executor ownFlushThreads;
    private final PendingWork awaitedFlushes;
    private volatile Consumer<IOException> failureListener = _ -> {};

    /**
     * @param name begins the names of its threads
     * @param hasSiblings whether there are other directories, whose flushes must not wait for this one
     */
    PacedDirectory(String name, Disk disk, DirtyBytes dirtyBytes, boolean hasSiblings,
            WriteLimits limits, Clock clock, DiskThreads threads) {
        writeBack = new WriteBack(disk, clock,
                threads.pool(name + "-write-back", WriteBack.THREADS, WriteBack.THREADS),
                dirtyBytes, this::failed);
        ownFlushThreads = hasSiblings
                ? threads.pool(name + "-flush", limits.flushThreads(), MAX_WAITING_FLUSHES) : null;
        awaitedFlushes = new PendingWork(clock);
    }

    DiskFile paced(DiskFile segment, Path path) throws IOException {
        return new PacedFile(segment, path, writeBack);
    }

    @Override
    public double bytesPerMs() {
        return writeBack.bytesPerMs();
    }

    @Override
    public boolean isBehind() {
        return writeBack.isBehind();
    }

    @Override
    public long dirtyBytes() {
        return writeBack.dirtyBytes().get();
    }

    @Override
    public long dirtyLimitBytes() {
        return writeBack.dirtyBytes().limitBytes();
    }

    @Override
    public Executor flushThreads(Executor shared, boolean isAwaited) {
        Executor threads = ownFlushThreads == null ? shared : ownFlushThreads;
        return isAwaited ? flush -> threads.execute(() -> awaitedFlushes.run(flush)) : threads;
    }

    @Override
    public long stalledMs() {
        return Math.max(writeBack.stalledMs(), awaitedFlushes.stalledMs());
    }

    @Override
    public void onFailure(Consumer<IOException> listener) {
        failureListener = listener;
    }

    private void failed(IOException cause) {
        failureListener.accept(cause);
    }
}
