package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Paces the writes to one log directory. Appends fill the page cache faster than the disk empties it, so once the
 * {@link DirtyBytes} exceed a quarter of the directory's share, this class writes the oldest ones to the disk. It also
 * has the directory's threads for flushes. Safe on any thread, without a lock.
 */
final class PacedDirectory implements DirectoryWrites {
    /** A log whose flush is refused tries again a moment later. */
    private static final int MAX_WAITING_FLUSHES = 16_384;
    /** How many pieces are written at once, at most. More would only delay the disk's reads and fsyncs. */
    private static final int WRITE_BACK_THREADS = 4;
    private static final long MAX_PIECE_BYTES = 4L << 20;
    private static final int PIECES_PER_SHARE = 16;

    private final Disk disk;
    private final Executor writeBackThreads;
    private final DirtyBytes dirtyBytes;
    private final long shareBytes;
    private final long pieceBytes;
    private final PendingWork pieces;
    private final Queue<DirtyTail> tails = new ConcurrentLinkedQueue<>();
    private final AtomicInteger workers = new AtomicInteger();
    private final @Nullable Executor ownFlushThreads;
    private final PendingWork awaitedFlushes;
    private volatile Consumer<IOException> failureListener = _ -> {};

    /**
     * @param name begins the names of its threads
     * @param hasSiblings whether there are other directories, whose flushes must not wait for this one
     */
    PacedDirectory(String name, Disk disk, DirtyBytes dirtyBytes, boolean hasSiblings,
            WriteLimits limits, Clock clock, DiskThreads threads) {
        this.disk = disk;
        this.dirtyBytes = dirtyBytes;
        writeBackThreads = threads.pool(name + "-write-back", WRITE_BACK_THREADS, WRITE_BACK_THREADS);
        shareBytes = dirtyBytes.shareBytes();
        pieceBytes = Math.min(MAX_PIECE_BYTES, Long.highestOneBit(shareBytes / PIECES_PER_SHARE));
        pieces = new PendingWork(clock);
        ownFlushThreads = hasSiblings
                ? threads.pool(name + "-flush", limits.flushThreads(), MAX_WAITING_FLUSHES) : null;
        awaitedFlushes = new PendingWork(clock);
    }

    @Override
    public double bytesPerMs() {
        return WriteRate.bytesPerMs(dirtyBytes.roomBytes(), shareBytes);
    }

    @Override
    public boolean isBehind() {
        return dirtyBytes.get() > shareBytes / 2;
    }

    @Override
    public long dirtyBytes() {
        return dirtyBytes.get();
    }

    @Override
    public long dirtyLimitBytes() {
        return dirtyBytes.limitBytes();
    }

    @Override
    public Executor flushThreads(Executor shared, boolean isAwaited) {
        Executor threads = ownFlushThreads == null ? shared : ownFlushThreads;
        return isAwaited ? flush -> threads.execute(() -> awaitedFlushes.run(flush)) : threads;
    }

    @Override
    public long stalledMs() {
        return Math.max(writeBackStalledMs(), awaitedFlushes.stalledMs());
    }

    @Override
    public void onFailure(Consumer<IOException> listener) {
        failureListener = listener;
    }

    void appended(DirtyTail tail, long bytes) {
        dirtyBytes.add(bytes);
        if (tail.bytes.getAndAdd(bytes) == 0)
            tails.add(tail);
        startWorker();
    }

    /** A piece that takes long is no stall while writers can still use the page cache, or the disk writes other ones. */
    private long writeBackStalledMs() {
        return dirtyBytes.roomBytes() < shareBytes / 4
                ? Math.min(pieces.stalledMs(), dirtyBytes.msSinceSystemProgress()) : 0;
    }

    private long excessBytes() {
        return dirtyBytes.get() - shareBytes / 4;
    }

    private void startWorker() {
        int running = workers.get();
        if (running < WRITE_BACK_THREADS && excessBytes() > (running + 1) * pieceBytes && !tails.isEmpty()
                && workers.compareAndSet(running, running + 1))
            writeBackThreads.execute(this::work);
    }

    /** Writes one piece in each task, so that a simulation can let time pass between them. */
    private void work() {
        DirtyTail oldest = excessBytes() > 0 ? tails.poll() : null;
        if (oldest != null) {
            takePiece(oldest);
            writeBackThreads.execute(this::work);
            return;
        }
        workers.decrementAndGet();
        startWorker();
    }

    /** Returns the tail to the queue first, so that several threads can work on a single busy file. */
    private void takePiece(DirtyTail tail) {
        long position = tail.position;
        long bytes = Math.min(pieceBytes, tail.bytes.get());
        tail.position += bytes;
        if (tail.bytes.addAndGet(-bytes) > 0)
            tails.add(tail);
        startWorker();
        pieces.run(() -> write(tail.file, position, bytes));
        dirtyBytes.remove(bytes);
    }

    private void write(Path file, long position, long bytes) {
        DiskFile open;
        try {
            open = disk.open(file, Disk.Mode.READ);
        } catch (IOException e) {
            return; // The file was deleted or renamed, or no descriptor is free. The kernel writes what is left of it.
        }
        try (open) {
            open.writeBack(position, bytes);
        } catch (IOException e) {
            failureListener.accept(e);
        }
    }

    /**
     * The growing end of a file that is not written back yet. It is in the queue, or with one thread, unless it is
     * empty.
     */
    static final class DirtyTail {
        private final Path file;
        private final AtomicLong bytes = new AtomicLong();
        private long position;

        DirtyTail(Path file, long position) {
            this.file = file;
            this.position = position;
        }
    }
}
