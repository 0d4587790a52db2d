package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.IoAction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What a shard has changed in the directory of one log, and the disk does not have yet. Files are written in the order
 * in which they were opened, so the end of the process leaves no segment without all of the one before it.
 *
 * <p>Only the methods up to {@link #commit} are for shards. The others block, and take the log's mutex.
 */
final class LogTail {
    /** Less is left to the page cache when a whole tail is written, so that the kernel can join it with later bytes. */
    private static final int MIN_DIRECT_BYTES = 256 << 10;
    private static final long NEVER_DIRECT = Long.MAX_VALUE;

    /** A rename by a shard, or without a new name a deletion. */
    record NameChange(Path from, @Nullable Path to) {}

    private final DirectoryWriter writer;
    private final Disk disk;
    private final Path directory;
    private final Mutex mutex;
    private final Queue<FileTail> files = new ConcurrentLinkedQueue<>();
    /** They take effect before any byte that is appended later. Each stays here until it is done. */
    private final Queue<NameChange> nameChanges = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean isChanged = new AtomicBoolean();
    private final AtomicBoolean isWriteQueued = new AtomicBoolean();
    private final AtomicBoolean isPieceQueued = new AtomicBoolean();
    private final AtomicReference<@Nullable PendingCommit> requested = new AtomicReference<>();
    private final AtomicBoolean isCommitting = new AtomicBoolean();
    private volatile boolean isSynced;

    /** The file that may get entries now. Null while the next synced commit must sync the directory. */
    private volatile @Nullable JournaledFile attached;
    /** Invariant: no other file of the log has bytes that only the journal makes durable. */
    private @Nullable JournaledFile lastAttached;
    /** The files of the generation of {@link #lastAttached}, which a replay may overwrite. */
    private final Set<Path> journaled = new HashSet<>();

    LogTail(DirectoryWriter writer, Path directory) {
        this.writer = writer;
        this.disk = writer.disk();
        this.directory = directory;
        mutex = writer.newMutex();
    }

    DirectoryWriter writer() {
        return writer;
    }

    Path directory() {
        return directory;
    }

    // ---- for shards

    @Nullable
    FileTail find(Path path) {
        for (FileTail each : files) {
            if (each.path().equals(path))
                return each;
        }
        return null;
    }

    /** Opens a file that has a tail; returns null for any other. */
    @Nullable
    TailFile openIfBuffered(Path path) {
        for (FileTail each : files) {
            if (each.path().equals(path) && each.tryRetain())
                return new TailFile(this, each);
        }
        return null;
    }

    /** Opens a file of this size that has no tail. It is created later if it does not exist. */
    TailFile open(Path path, long size) {
        FileTail tail = new FileTail(disk, path, size, writer.memory());
        files.add(tail);
        changed();
        return new TailFile(this, tail);
    }

    void release(FileTail tail) {
        if (!tail.release())
            return;
        if (files.contains(tail))
            writeSoon();
        else
            tail.tryEnd();
    }

    /** Queues a change; returns false if a file that it concerns is still being appended to. */
    boolean tryAdd(NameChange change) {
        FileTail replaced = change.to == null ? null : find(change.to);
        if (find(change.from) != null || (replaced != null && replaced.unwrittenBytes() > 0))
            return false;
        if (replaced != null)
            forget(replaced);
        nameChanges.add(change);
        writeSoon();
        return true;
    }

    /** Returns the pending change that takes a name away or gives it, or null. */
    @Nullable
    NameChange changeOf(Path path) {
        for (NameChange each : nameChanges) {
            if (each.from.equals(path) || path.equals(each.to))
                return each;
        }
        return null;
    }

    void changed() {
        writer.changed(this, !isChanged.get() && isChanged.compareAndSet(false, true));
    }

    /** Has the whole tail written in the background. */
    void writeSoon() {
        if (isWriteQueued.compareAndSet(false, true))
            writer.inBackground(() -> {
                isWriteQueued.set(false);
                settle();
            });
    }

    /** Called by a sweep, which takes the log off its list. */
    void swept() {
        isChanged.set(false);
        writeSoon();
    }

    void commit(FileTail file, Commit request) {
        if (!file.tryRetain())
            throw new IllegalStateException(file.path() + " is closed");
        isSynced = request.isSynced();
        PendingCommit replaced = requested.getAndSet(new PendingCommit(this, file, file.size(), request));
        if (replaced != null)
            release(replaced.file());
        beginCommit();
    }

    // ---- commits, one at a time

    private void beginCommit() {
        if (requested.get() == null || !isCommitting.compareAndSet(false, true))
            return;
        if (isSynced)
            writer.rounds().add(this);
        else
            writer.onCommitThread(this::commitNewest);
    }

    /** Returns the newest commit, which the caller must {@link #complete}; null if another turn has taken it. */
    @Nullable
    PendingCommit takeCommit() {
        PendingCommit commit = requested.getAndSet(null);
        if (commit == null)
            endCommit();
        return commit;
    }

    private void commitNewest() {
        PendingCommit commit = takeCommit();
        if (commit != null)
            commitInPlace(commit);
    }

    void complete(PendingCommit commit) {
        commit.request().completed(writer.failure());
        release(commit.file());
        endCommit();
    }

    private void endCommit() {
        isCommitting.set(false);
        beginCommit();
    }

    /**
     * Returns the file under which the journal may take a commit, or null. The commit must have been taken before: a
     * {@link #revoke} that comes after this call then syncs all of its bytes.
     */
    @Nullable
    JournaledFile journalableAs(PendingCommit commit) {
        JournaledFile file = nameChanges.isEmpty() ? attached : null;
        return file != null && commit.request().isSynced() && file.path().equals(commit.file().path()) ? file
                : null;
    }

    /** Completes a commit without the journal. */
    void commitInPlace(PendingCommit commit) {
        writer.runForCommit(commit.request().isSynced(), () -> storeInPlace(commit));
        complete(commit);
    }

    void storeInPlace(PendingCommit commit) throws IOException {
        if (!commit.request().isSynced()) {
            locked(() -> writeUpTo(commit.file(), commit.size(), NEVER_DIRECT));
            return;
        }
        if (journalableAs(commit) == null)
            commit.request().syncPrerequisites();
        locked(() -> {
            writeUpTo(commit.file(), commit.size(), writer.limits().inPlaceBytes());
            sync(commit);
        });
    }

    private void sync(PendingCommit commit) throws IOException {
        writer.forceForCommit(commit.file().opened());
        JournaledFile file = attached;
        if (file == null || !file.path().equals(commit.file().path()))
            file = attach(commit.file().path());
        file.setDurableSize(commit.size());
        attached = file;
    }

    private JournaledFile attach(Path path) throws IOException {
        JournaledFile before = lastAttached;
        JournaledFile file = new JournaledFile(this, path,
                before == null ? writer.newGeneration() : before.generation());
        if (before == null)
            GenerationMarker.set(disk, directory, file.generation());
        else if (!before.path().equals(path))
            writer.forceIfThere(before.path());
        disk.syncDirectory(directory);
        journaled.add(path);
        lastAttached = file;
        return file;
    }

    /** Writes and syncs the whole blocks of a commit, whose last bytes go into the journal. */
    void syncBlocks(PendingCommit commit) throws IOException {
        locked(() -> {
            writeUpTo(commit.file(), TailLimits.floorToBlock(commit.size()), TailLimits.BLOCK_BYTES);
            writer.forceForCommit(commit.file().opened());
        });
    }

    /** Has the journaled bytes of a file written once they make a large piece. */
    void writePieceIfDue(FileTail file) {
        if (file.unwrittenBytes() >= writer.limits().pieceBytes() && isPieceQueued.compareAndSet(false, true))
            writer.inBackground(() -> {
                locked(() -> writeUpTo(file, TailLimits.floorToBlock(file.size()), TailLimits.BLOCK_BYTES));
                isPieceQueued.set(false);
            });
    }

    // ---- writing

    private void locked(IoAction work) throws IOException {
        writer.requireMayBlock(directory);
        mutex.run(() -> writer.run(work));
    }

    /** Writes all that shards have changed, so that the caller finds it in the files. */
    void settle() throws IOException {
        locked(this::writeAll);
    }

    /** The list is copied first: a segment no longer grows once the next one is in it. */
    private void writeAll() throws IOException {
        for (FileTail each : List.copyOf(files))
            writeWhole(each);
        changeNames();
    }

    private void writeUpTo(FileTail file, long size, long minDirectBytes) throws IOException {
        if (!files.contains(file))
            return;
        for (FileTail each : files) {
            if (each.equals(file))
                break;
            writeWhole(each);
        }
        write(file, size, minDirectBytes);
    }

    private void writeWhole(FileTail file) throws IOException {
        file.seal();
        write(file, file.size(), isSynced ? MIN_DIRECT_BYTES : NEVER_DIRECT);
        if (file.tryEnd())
            files.remove(file);
    }

    private void write(FileTail file, long size, long minDirectBytes) throws IOException {
        changeNames();
        writer.written(file.write(size, minDirectBytes));
    }

    private void changeNames() throws IOException {
        for (NameChange next = nameChanges.peek(); next != null; next = nameChanges.peek()) {
            if (journaled.contains(next.from))
                throw new IllegalStateException("a shard has removed the journaled file " + next.from);
            attached = null;
            if (next.to == null)
                disk.delete(next.from);
            else
                disk.rename(next.from, next.to);
            nameChanges.remove();
        }
    }

    // ---- changes that a replay must not undo

    /** Called before bytes of a file are replaced. A shard may go on to append to it. */
    void beforeOverwrite(Path path) throws IOException {
        locked(() -> {
            revokeIfJournaled(path);
            FileTail tail = find(path);
            if (tail != null)
                tail.evictWritten();
        });
    }

    /** Called before another thread than its shard changes the length or the name of a file. Its readers go on. */
    void beforeChange(Path path) throws IOException {
        locked(() -> {
            revokeIfJournaled(path);
            FileTail tail = find(path);
            if (tail != null)
                forget(tail);
        });
    }

    /** Called before the log's directory is renamed or deleted. */
    void beforeRemoval() throws IOException {
        locked(() -> {
            revoke();
            files.forEach(this::forget);
        });
    }

    /** Called when no start will replay the journal. */
    void revokeEntries() throws IOException {
        locked(this::revoke);
    }

    void truncate(FileTail tail, long size) throws IOException {
        locked(() -> {
            revokeIfJournaled(tail.path());
            tail.truncate(size);
        });
    }

    private void forget(FileTail tail) {
        files.remove(tail);
        tail.tryEnd();
    }

    private void revokeIfJournaled(Path path) throws IOException {
        if (journaled.contains(path))
            revoke();
        else
            writeAll();
    }

    /** Makes the log independent of the journal, and then voids its entries. */
    private void revoke() throws IOException {
        attached = null;
        writeAll();
        JournaledFile file = lastAttached;
        if (file == null)
            return;
        writer.forceIfThere(file.path());
        GenerationMarker.clear(disk, directory, file.generation());
        lastAttached = null;
        journaled.clear();
    }

    /** Frees the memory and closes the files, when the directory is closed. Does not wait for a running write. */
    void discard() {
        files.forEach(FileTail::discard);
    }
}
