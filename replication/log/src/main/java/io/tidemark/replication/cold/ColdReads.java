package io.tidemark.replication.cold;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.pages.ReadThreads;
import io.tidemark.replication.record.FileBytes;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs reads of a shard's logs as attempts that never wait for a disk. The code of the log declares what it is about to
 * read. If that is not cached, a load is queued and a {@link CacheMiss} ends the attempt, so such code must leave the
 * log consistent wherever it reads. Outside an attempt the declarations do nothing, and reads block. Owned by the shard.
 */
public final class ColdReads {
    /** For owners of logs that may block. It has no state, and its attempts always succeed. */
    public static final ColdReads BLOCKING = new ColdReads(null);

    /** The unit in which indexes and headers are loaded. */
    static final int BLOCK_BYTES = 64 << 10;

    /** A scan that has come this far gets the rest of its file at once, since each attempt repeats it. */
    static final int LONG_SCAN_BYTES = 32 << 20;

    /** A reader with this many loads keeps the disk busy without read-ahead. */
    private static final int ENOUGH_LOADS = 2 * ReadThreads.THREADS;

    /** Work on a log that can be abandoned at any read, and repeated. */
    public interface RepeatableRead<T, E extends Exception> {
        @Nullable
        T run() throws E;
    }

    private record Loading(Clock clock, ClosedFiles closedFiles,
            Function<Path, DirectoryLoads> byLogDirectory) {}

    private record RangeKey(SharedFile file, long from, long to) {}

    private final @Nullable Loading loading;

    /** The reader of the running attempt, and the directory of its log; null outside an attempt. */
    private @Nullable ColdReader current;
    private @Nullable Path currentLog;

    private ColdReads(@Nullable Loading loading) {
        this.loading = loading;
    }

    /**
     * Creates those of a shard.
     *
     * @param keptBytes how much of what backfills have read from one log directory may stay in the page cache
     * @param threads returns the threads of a log directory, on any thread
     */
    public static ColdReads of(Shard shard, Disk disk, Clock clock, long keptBytes,
            Function<Path, ReadThreads> threads) {
        // Concurrent, since the thread that creates or closes a shard's log may open its files.
        Map<Path, DirectoryLoads> known = new ConcurrentHashMap<>();
        Function<Path, DirectoryLoads> create = path -> new DirectoryLoads(shard, disk, threads.apply(path),
                keptBytes);
        return new ColdReads(new Loading(clock, new ClosedFiles(disk, clock),
                path -> known.computeIfAbsent(path, create)));
    }

    /** Wraps a file that was opened in the directory of a log. */
    public SharedFile share(DiskFile file, Path log) {
        return new SharedFile(file,
                loading == null ? null : new CachedPages(file, loading.clock, loadsOf(log).threads()));
    }

    // ---- for readers

    /** Returns the result of work on the log in a directory, or null if the reader must wait for a load. */
    public <T, E extends Exception> @Nullable T attempt(Path log, ColdReader reader,
            RepeatableRead<T, E> work) throws E {
        if (loading == null)
            return work.run();
        ColdReader outer = current;
        Path outerLog = currentLog;
        current = reader;
        currentLog = log;
        try {
            return work.run();
        } catch (CacheMiss miss) {
            return null;
        } finally {
            current = outer;
            currentLog = outerLog;
        }
    }

    /** Starts a step of a job that reads a log on other threads, after each reader that waits for that disk had a turn. */
    public void yieldToReaders(Path log, Runnable step) {
        if (loading == null || loadsOf(log).isIdle())
            step.run();
        else
            loadsOf(log).add(ColdReader.background(step), step, () -> _ -> {});
    }

    // ---- for the code of the log

    /** Whether an attempt is running. */
    public boolean isAttempting() {
        return current != null;
    }

    /** Declares that a file is about to be opened or looked up. */
    public void requireName(Path file) {
        requireNames(List.of(file));
    }

    /**
     * As {@link #requireName}, in one load. Where the system does not tell what is cached, the first of many separate
     * loads would be forgotten before the last, and no attempt would ever succeed.
     */
    public void requireNames(List<Path> files) {
        require(new ClosedFiles.FileNeed(files, false));
    }

    /** Declares that a small file is about to be opened and read, if it exists. */
    public void requireContent(Path file) {
        require(new ClosedFiles.FileNeed(List.of(file), true));
    }

    private void require(ClosedFiles.FileNeed need) {
        if (current == null || loading == null || loading.closedFiles.isCached(need))
            return;
        ClosedFiles files = loading.closedFiles;
        load(need, () -> files.load(need));
        throw new CacheMiss();
    }

    /** Returns the first {@code size} bytes of a file for one scan, whose reads declare themselves. */
    public FileBytes scan(SharedFile file, long size) {
        CachedPages pages = file.pages();
        return current == null || pages == null ? FileBytes.of(file.file())
                : new CachedScan(file, pages, size);
    }

    /** Declares a whole file for the running attempt, and then runs work that blocks and cannot be abandoned. */
    public void scanWhole(SharedFile file, long size, IoAction work) throws IOException {
        ColdReader suspended = running();
        CachedPages pages = Objects.requireNonNull(file.pages());
        if (!pages.isCached(0, size))
            throw miss(new RangeKey(file, 0, size), buffer -> pages.loadOnce(0, size, buffer));
        current = null;
        try {
            work.run();
        } finally {
            current = suspended;
        }
    }

    /** Queues a load for the running attempt, unless one with this key is queued, and wakes its reader afterwards. */
    public void load(Object key, Supplier<PageLoad> load) {
        runningLoads().add(running(), key, load);
    }

    /** As {@link #load}, for data that the reader will probably need later; it is not woken. */
    public void loadAhead(Object key, Supplier<PageLoad> load) {
        ColdReader reader = running();
        runningLoads().add(new ColdReader(reader.id(), reader.priority(), () -> {}), key, load);
    }

    /** Whether the reader of the running attempt has too few loads to keep the disk busy. */
    public boolean needsReadAhead() {
        return runningLoads().loadsOf(running()) < ENOUGH_LOADS;
    }

    /** The priority of the running attempt. */
    public ReadPriority priority() {
        return running().priority();
    }

    /** Called when the reader of the running attempt has passed a range that was loaded for a backfill. */
    public void passed(Path file, long position, long bytes) {
        runningLoads().passed(file, position, bytes);
    }

    private ColdReader running() {
        return Objects.requireNonNull(current, "no attempt is running");
    }

    private DirectoryLoads runningLoads() {
        return loadsOf(Objects.requireNonNull(currentLog, "no attempt is running"));
    }

    private DirectoryLoads loadsOf(Path log) {
        return Objects.requireNonNull(loading).byLogDirectory.apply(Objects.requireNonNull(log.getParent()));
    }

    private CacheMiss miss(RangeKey range, PageLoad read) {
        load(range, () -> {
            range.file.retain();
            return buffer -> {
                read.run(buffer);
                range.file.release();
            };
        });
        return new CacheMiss();
    }

    /** Reads what is cached. A miss loads as much again as the scan has covered, so that it needs few attempts. */
    private final class CachedScan implements FileBytes {
        private final SharedFile file;
        private final CachedPages pages;
        private final long size;
        private long start = Long.MAX_VALUE;

        CachedScan(SharedFile file, CachedPages pages, long size) {
            this.file = file;
            this.pages = pages;
            this.size = size;
        }

        @Override
        public int read(ByteBuffer target, long position, int minBytes) throws IOException {
            start = Math.min(start, position);
            long needed = position + minBytes;
            long cached = pages.cachedUntil(position, position + target.remaining());
            if (cached < needed && !pages.isCached(cached, needed))
                throw missing(cached, needed);
            int count = (int) (Math.max(cached, needed) - position);
            return file.file().read(target.limit(target.position() + count), position);
        }

        private CacheMiss missing(long position, long needed) {
            long first = start;
            if (position - first >= LONG_SCAN_BYTES)
                return miss(new RangeKey(file, first, size), buffer -> pages.loadOnce(first, size, buffer));
            long from = position - position % BLOCK_BYTES;
            long to = Math.min(size, Math.ceilDiv(needed + position - first, BLOCK_BYTES) * BLOCK_BYTES);
            return miss(new RangeKey(file, from, to), buffer -> pages.load(from, to, buffer));
        }
    }
}
