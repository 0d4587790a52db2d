package io.tidemark.replication.journal;

import io.tidemark.common.disk.DirectoryWrites;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.disk.PendingWork;
import io.tidemark.common.disk.WriteRate;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads, the memory and the journal with which the logs of one directory are written. The first error stops it for
 * good. A failed sync may have dropped the pages that it could not write, so a second one would succeed without them; only
 * the replay of the next start can restore them. Safe on any thread.
 */
public final class DirectoryWriter implements DirectoryWrites {
    /** At this interval all tails are written, so that other programs find the records in the segments. */
    static final long SWEEP_MS = 1_000;

    /** The least interval of the sweeps that a lack of memory causes. */
    private static final long EARLY_SWEEP_MS = 20;
    private static final int EARLY_SWEEP_ONE_IN = 3;
    private static final int BACKGROUND_THREADS = 4;
    /** Each log has at most two tasks in a queue. */
    private static final int MAX_TASKS = 1 << 21;

    private static final Logger LOG = LoggerFactory.getLogger(DirectoryWriter.class);

    /** The log directory, as its writer needs it. Called on any thread. */
    public interface Owner {
        /** Whether the disk has more than its reserve free. Does not block. */
        boolean hasDiskSpace();

        /** Records on disk whether the next start must replay the journal. */
        void markJournal(boolean isInUse) throws IOException;

        void failed(IOException cause);
    }

    private final Path path;
    private final PacedDisk disk;
    private final DirectoryWrites pageCache;
    private final TailDisk.Setup setup;
    private final ShardCalls shards;
    private final TailMemory memory;
    private final Journal journal;
    private final CommitRounds rounds;
    private final Executor commitThreads;
    private final Executor backgroundThreads;
    /** Apart, since the page cache still takes writes when the disk below it hangs. */
    private final PendingWork syncedCommits;
    private final PendingWork otherCommits;
    private final WriterCounts counts = new WriterCounts();
    /** Keeps background work from writing the journal's header or mark after {@link #close}. */
    private final Mutex closing;

    private final Map<Path, LogTail> logs = new ConcurrentHashMap<>();
    private final Queue<LogTail> changed = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isSweepScheduled = new AtomicBoolean();
    private final AtomicLong earlySweepMs = new AtomicLong(Long.MIN_VALUE);
    private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();
    private volatile @Nullable Owner owner;

    DirectoryWriter(String name, Path path, PacedDisk disk, ShardCalls shards, TailDisk.Setup setup) {
        this.path = path;
        this.disk = disk;
        this.shards = shards;
        this.setup = setup;
        pageCache = disk.writesTo(path);
        memory = new TailMemory(setup.limits(), setup.clock());
        commitThreads = setup.threads().pool(name + "-commit", setup.limits().commitThreads(), MAX_TASKS);
        backgroundThreads = setup.threads().pool(name + "-write", BACKGROUND_THREADS, MAX_TASKS);
        syncedCommits = new PendingWork(setup.clock());
        otherCommits = new PendingWork(setup.clock());
        closing = newMutex();
        journal = new Journal(this, setup.clock());
        rounds = new CommitRounds(name, this, journal, setup.clock(), setup.threads());
    }

    /** Called before a shard uses the directory. Its journal must have been replayed before the first commit. */
    public void begin(Owner directory) {
        owner = directory;
        pageCache.onFailure(this::fail);
    }

    // ---- the pace of writers

    @Override
    public double bytesPerMs() {
        return Math.min(pageCache.bytesPerMs(),
                WriteRate.bytesPerMs(tailRoomBytes(), limits().memoryBytes()));
    }

    @Override
    public boolean isBehind() {
        return pageCache.isBehind() || tailRoomBytes() < limits().memoryBytes() / 2;
    }

    @Override
    public boolean isOverfull() {
        return tailRoomBytes() < -limits().memoryBytes();
    }

    @Override
    public long dirtyBytes() {
        return pageCache.dirtyBytes();
    }

    @Override
    public long dirtyLimitBytes() {
        return pageCache.dirtyLimitBytes();
    }

    @Override
    public Executor flushThreads(Executor shared, boolean isAwaited) {
        return pageCache.flushThreads(shared, isAwaited);
    }

    @Override
    public long stalledMs() {
        return Math.max(Math.max(syncedCommits.stalledMs(), otherCommits.stalledMs()), pageCache.stalledMs());
    }

    /** How many more bytes the tails can take before all writers wait. */
    public long tailRoomBytes() {
        return limits().memoryBytes() - memory.pinnedBytes();
    }

    /** How many more bytes the journal can take before it needs a checkpoint; 0 before its first use. */
    public long journalRoomBytes() {
        return journal.roomBytes();
    }

    public WriterCounts counts() {
        return counts;
    }

    // ---- logs

    @Nullable
    LogTail find(Path log) {
        return logs.get(log);
    }

    LogTail tailOf(Path log) {
        LogTail known = logs.get(log);
        return known != null ? known : logs.computeIfAbsent(log, _ -> new LogTail(this, log));
    }

    /** Called before the directory of a log is renamed or deleted. Blocks. */
    void remove(LogTail log) throws IOException {
        log.beforeRemoval();
        logs.remove(log.directory(), log);
    }

    void settleAll() throws IOException {
        for (LogTail each : logs.values())
            each.settle();
    }

    void revokeAll() throws IOException {
        for (LogTail each : logs.values())
            each.revokeEntries();
    }

    /** @param isFirst whether the log has not changed since the last sweep */
    void changed(LogTail log, boolean isFirst) {
        if (isFirst) {
            changed.add(log);
            scheduleSweep();
        }
        if (memory.pinnedBytes() > limits().memoryBytes() / EARLY_SWEEP_ONE_IN) {
            long nowMs = setup.clock().monotonicMs();
            long dueMs = earlySweepMs.get();
            if (nowMs >= dueMs && earlySweepMs.compareAndSet(dueMs, nowMs + EARLY_SWEEP_MS))
                inBackground(this::sweep);
        }
    }

    private void scheduleSweep() {
        if (!isSweepScheduled.compareAndSet(false, true))
            return;
        try {
            setup.timers().schedule(SWEEP_MS, () -> inBackground(() -> {
                isSweepScheduled.set(false);
                sweep();
                journal.abandonIfDeleted();
                if (journal.hasExpiredSection())
                    rounds.start();
                boolean hasFrames = journal.eraseExpired();
                if (memory.evictExpired() || memory.pinnedBytes() > 0 || hasFrames)
                    scheduleSweep();
            }));
        } catch (Shard.ShardClosedException stopping) {
            // The shutdown writes all tails.
        }
    }

    private void sweep() {
        for (int left = changed.size(); left > 0; left--) {
            LogTail next = changed.poll();
            if (next != null)
                next.swept();
        }
    }

    // ---- work and its failure

    void onCommitThread(Runnable task) {
        commitThreads.execute(task);
    }

    void inBackground(IoAction task) {
        if (failure() == null)
            backgroundThreads.execute(() -> tryRun(task));
    }

    /** Runs work that writes, unless the writer has stopped. An error stops it. */
    void run(IoAction write) throws IOException {
        IOException earlier = failure();
        if (earlier != null)
            throw new IOException("an earlier write has failed: " + earlier.getMessage(), earlier);
        try {
            write.run();
        } catch (IOException e) {
            fail(e);
            throw e;
        }
    }

    /** As {@link #run}, for a caller that looks at the {@link #failure}. */
    void tryRun(IoAction write) {
        try {
            run(write);
        } catch (IOException e) {
            LOG.trace("Skipped a write to {}", path, e);
        }
    }

    /** As {@link #tryRun}, for work that commits wait for. While none of it ends, the directory is stalled. */
    void runForCommit(boolean isSynced, IoAction write) {
        (isSynced ? syncedCommits : otherCommits).run(() -> tryRun(write));
    }

    void whileOpen(IoAction write) throws IOException {
        closing.run(() -> {
            if (failure() != null)
                throw new ClosedChannelException();
            write.run();
        });
    }

    /**
     * After a failure the kernel keeps the pages that it could not write, as clean ones. They are evicted, since the next
     * process would take their records for synced after its first sync.
     */
    void force(DiskFile file) throws IOException {
        try {
            run(file::force);
        } catch (IOException e) {
            try {
                file.evict(0, TailLimits.ceilToBlock(file.size()));
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    void forceForCommit(DiskFile file) throws IOException {
        long startNanos = setup.clock().monotonicNanos();
        force(file);
        counts.syncedInPlace(setup.clock().monotonicNanos() - startNanos);
    }

    /** A file that was renamed or deleted has been synced before, when its entries were revoked. */
    void forceIfThere(Path file) throws IOException {
        try (DiskFile open = disk.open(file, Disk.Mode.READ)) {
            force(open);
        } catch (NoSuchFileException gone) {
            // Nothing is left to sync.
        }
    }

    void written(long bytes) {
        if (bytes == 0)
            return;
        counts.written(bytes);
    }

    @Nullable
    IOException failure() {
        return failure.get();
    }

    /** Stops all writes, and keeps the journal for the next start. */
    public void fail(IOException cause) {
        Owner directory = owner;
        if (failure.compareAndSet(null, cause) && directory != null)
            directory.failed(cause);
    }

    // ---- the end

    /** Writes all tails and empties the journal. No shard may use the directory any more. Blocks. */
    public void closeCleanly() throws IOException {
        closing.run(() -> {
            run(this::settleAll);
            run(journal::empty);
            close();
        });
    }

    /** Stops like a process that is killed. */
    public void close() throws IOException {
        failure.compareAndSet(null, new ClosedChannelException());
        logs.values().forEach(LogTail::discard);
        logs.clear();
        memory.releaseSpare();
        journal.close();
    }

    // ---- for its parts

    Path path() {
        return path;
    }

    /** The disk below the tails. */
    Disk disk() {
        return disk;
    }

    TailLimits limits() {
        return setup.limits();
    }

    TailMemory memory() {
        return memory;
    }

    CommitRounds rounds() {
        return rounds;
    }

    Mutex newMutex() {
        return new Mutex(setup.threads());
    }

    long wallMs() {
        return setup.clock().wallMs();
    }

    long newGeneration() {
        return setup.randomness().nextLong();
    }

    void requireMayBlock(Path changing) {
        shards.requireMayBlock(changing);
    }

    boolean hasDiskSpace() {
        return Objects.requireNonNull(owner).hasDiskSpace();
    }

    void markJournal(boolean isInUse) throws IOException {
        Objects.requireNonNull(owner).markJournal(isInUse);
    }
}
