package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The write-back, the write queues and the flushes of one log directory. Safe on any thread. */
final class PacedDirectory implements DirectoryWrites {
    private static final String SEGMENT_SUFFIX = ".log";

    /** A log whose flush is refused tries again a moment later. */
    private static final int MAX_WAITING_FLUSHES = 16_384;

    private final Disk disk;
    private final WriteBack writeBack;
    private final List<WriteQueue> queues;
    @SuppressWarnings("ThreadLocalUsage") // A directory lasts as long as its process.
    private final ThreadLocal<Integer> lastIndex = ThreadLocal.withInitial(() -> 0);
    private final @Nullable Executor ownFlushThreads;
    private final PendingWork awaitedFlushes;
    private volatile Consumer<IOException> failureListener = _ -> {};

    /**
     * @param name begins the names of its threads
     * @param hasSiblings whether there are other directories, whose flushes must not wait for this one
     */
    PacedDirectory(String name, Disk disk, DirtyBytes dirtyBytes, List<? extends Shard> shards,
            boolean hasSiblings, WriteLimits limits, Clock clock, DiskThreads threads) {
        this.disk = disk;
        writeBack = new WriteBack(disk, clock,
                threads.pool(name + "-write-back", WriteBack.THREADS, WriteBack.THREADS),
                dirtyBytes, this::failed);
        queues = shards.stream().filter(_ -> limits.isQueued())
                .map(shard -> new WriteQueue(shard, clock, threads, name + "-write-" + shard, limits,
                        this::failed))
                .toList();
        ownFlushThreads = hasSiblings
                ? threads.pool(name + "-flush", limits.flushThreads(), MAX_WAITING_FLUSHES) : null;
        awaitedFlushes = new PendingWork(clock);
    }

    /** Returns the queue of the calling shard, if it has one. Simulated shards share a thread. */
    private @Nullable WriteQueue queue() {
        if (queues.isEmpty())
            return null;
        WriteQueue last = queues.get(lastIndex.get());
        if (last.isOnShard())
            return last;
        for (int i = 0; i < queues.size(); i++) {
            if (queues.get(i).isOnShard()) {
                lastIndex.set(i);
                return queues.get(i);
            }
        }
        return null;
    }

    DiskFile openForAppend(Path file) throws IOException {
        WriteQueue own = queue();
        if (own != null)
            return new QueuedFile(file, own, () -> openNow(file));
        awaitWrites(file);
        return openNow(file);
    }

    private DiskFile openNow(Path file) throws IOException {
        DiskFile open = disk.open(file, Disk.Mode.APPEND);
        return file.toString().endsWith(SEGMENT_SUFFIX) ? new PacedFile(open, file, writeBack) : open;
    }

    /** Returns whether the calling shard has queued a write to a file, which exists once that is complete. */
    boolean isBeingWritten(Path file) {
        WriteQueue own = queue();
        return own != null && own.contains(file);
    }

    /**
     * Waits for the incomplete writes that an operation on a path must follow. A shard knows which files they change. Any other
     * thread waits for all, since it may rename their directory or store an offset that counts on them.
     */
    void awaitWrites(Path path) throws IOException {
        boolean isShard = queue() != null;
        for (WriteQueue each : queues) {
            if (isShard ? each.isOnShard() && each.touches(path) : each.isBlocked())
                each.join();
        }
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
    public boolean isBlocked() {
        WriteQueue own = queue();
        return own != null && own.isBlocked();
    }

    @Override
    public void whenUnblocked(Runnable task) {
        Objects.requireNonNull(queue()).whenUnblocked(task);
    }

    @Override
    public boolean isQueued() {
        return queue() != null;
    }

    @Override
    public void submit(Runnable writes) {
        Objects.requireNonNull(queue()).submit(writes);
    }

    @Override
    public void await() {
        Objects.requireNonNull(queue()).await();
    }

    @Override
    public Executor flushThreads(Executor shared, boolean isAwaited) {
        Executor threads = ownFlushThreads == null ? shared : ownFlushThreads;
        return isAwaited ? flush -> threads.execute(() -> awaitedFlushes.run(flush)) : threads;
    }

    @Override
    public boolean isUnderHeavyLoad() {
        return writeBack.isUnderHeavyLoad();
    }

    @Override
    public long stalledMs() {
        long ms = Math.max(writeBack.stalledMs(), awaitedFlushes.stalledMs());
        for (WriteQueue each : queues)
            ms = Math.max(ms, each.stalledMs());
        return ms;
    }

    @Override
    public void onFailure(Consumer<IOException> listener) {
        failureListener = listener;
    }

    private void failed(IOException cause) {
        failureListener.accept(cause);
    }
}
