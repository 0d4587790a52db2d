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

/**
 * Limits the {@link DirtyBytes} of a log directory. Above a quarter of its share it writes the oldest ones to the disk. Safe
 * on any thread, without a lock.
 */
final class WriteBack {
    /** How many pieces are written at once, at most. More would only delay the disk's reads and fsyncs. */
    static final int THREADS = 4;

    private static final long MAX_PIECE_BYTES = 4L << 20;
    private static final int PIECES_PER_SHARE = 16;

    /** The growing end of a file that is not written back yet. It is in the queue, or with one thread, unless it is empty. */
    static final class DirtyTail {
        private final Path file;
        private final AtomicLong bytes = new AtomicLong();
        private long position;

        DirtyTail(Path file, long position) {
            this.file = file;
            this.position = position;
        }
    }

    private final Disk disk;
    private final Executor threads;
    private final Consumer<IOException> onFailure;
    private final DirtyBytes dirtyBytes;
    private final long shareBytes;
    private final long pieceBytes;
    private final PendingWork pieces;
    private final Queue<DirtyTail> tails = new ConcurrentLinkedQueue<>();
    private final AtomicInteger workers = new AtomicInteger();

    /** @param threads must accept {@link #THREADS} tasks */
    WriteBack(Disk disk, Clock clock, Executor threads, DirtyBytes dirtyBytes,
            Consumer<IOException> onFailure) {
        this.disk = disk;
        this.threads = threads;
        this.onFailure = onFailure;
        this.dirtyBytes = dirtyBytes;
        shareBytes = dirtyBytes.shareBytes();
        pieceBytes = Math.min(MAX_PIECE_BYTES, Long.highestOneBit(shareBytes / PIECES_PER_SHARE));
        pieces = new PendingWork(clock);
    }

    void appended(DirtyTail tail, long bytes) {
        dirtyBytes.add(bytes);
        if (tail.bytes.getAndAdd(bytes) == 0)
            tails.add(tail);
        startWorker();
    }

    /** As {@link DirectoryWrites#bytesPerMs}. */
    double bytesPerMs() {
        return WriteRate.bytesPerMs(dirtyBytes.roomBytes(), shareBytes);
    }

    /** As {@link DirectoryWrites#isBehind}. */
    boolean isBehind() {
        return dirtyBytes.get() > shareBytes / 2;
    }

    DirtyBytes dirtyBytes() {
        return dirtyBytes;
    }

    /** A piece that takes long is no stall while writers can still use the page cache, or the disk writes other ones. */
    long stalledMs() {
        return dirtyBytes.roomBytes() < shareBytes / 4
                ? Math.min(pieces.stalledMs(), dirtyBytes.msSinceSystemProgress()) : 0;
    }

    private long excessBytes() {
        return dirtyBytes.get() - shareBytes / 4;
    }

    private void startWorker() {
        int running = workers.get();
        if (running < THREADS && excessBytes() > (running + 1) * pieceBytes && !tails.isEmpty()
                && workers.compareAndSet(running, running + 1))
            threads.execute(this::work);
    }

    /** Writes one piece in each task, so that a simulation can let time pass between them. */
    private void work() {
        DirtyTail oldest = excessBytes() > 0 ? tails.poll() : null;
        if (oldest != null) {
            takePiece(oldest);
            threads.execute(this::work);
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
            onFailure.accept(e);
        }
    }
}
