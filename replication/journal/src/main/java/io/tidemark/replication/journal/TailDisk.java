package io.tidemark.replication.journal;

import io.tidemark.common.disk.DiskThreads;
import io.tidemark.common.disk.PacedDisk;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The disk under a broker's log directories. What a shard changes in the directory of a log goes into that log's tail,
 * where the shard sees it at once. Any other thread first writes the tail, so for it this is an ordinary {@link Disk}.
 * Before it overwrites, cuts, renames or deletes a file, the entries of that file in the journal are revoked.
 */
public final class TailDisk extends ForwardingDisk {
    /**
     * What the writers need.
     *
     * @param timers runs the timer of the sweeps
     */
    public record Setup(TailLimits limits, Clock clock, Randomness randomness, Shard timers,
            DiskThreads threads) {}

    private interface PathQuery<T> {
        T ask(Path path) throws IOException;
    }

    private final ShardCalls shards;
    private final Map<Path, DirectoryWriter> writers = new LinkedHashMap<>();

    public TailDisk(PacedDisk disk, List<Path> directories, List<? extends Shard> shards, Setup setup) {
        super(disk);
        this.shards = new ShardCalls(shards);
        for (Path each : directories)
            writers.put(each, new DirectoryWriter("dir-" + writers.size(), each, disk, this.shards, setup));
    }

    public DirectoryWriter writerOf(Path directory) {
        return Objects.requireNonNull(writers.get(directory));
    }

    /** Whether the calling thread gets a {@link TailFile} when it opens a file of a log for appending. */
    public boolean isOnShard() {
        return shards.isOnShard();
    }

    private @Nullable DirectoryWriter writerAbove(@Nullable Path log) {
        return log == null ? null : writers.get(log.getParent());
    }

    private @Nullable LogTail tailOf(@Nullable Path log) {
        DirectoryWriter writer = writerAbove(log);
        return writer == null || log == null ? null : writer.find(log);
    }

    /** Returns the tail that a shard must consult about a file. A thread that may block writes it instead. */
    private @Nullable LogTail unsettled(Path file) throws IOException {
        LogTail log = tailOf(file.getParent());
        if (log == null || !shards.mayBlock())
            return log;
        log.settle();
        return null;
    }

    /** Returns the disk once it has the tail of the log that a path is, or is in. */
    private Disk settled(Path path) throws IOException {
        shards.requireMayBlock(path);
        LogTail own = tailOf(path);
        LogTail log = own != null ? own : tailOf(path.getParent());
        if (log != null)
            log.settle();
        return disk;
    }

    @Override
    public void blockShard(IoAction work) throws IOException {
        shards.block(work);
    }

    // ---- opening

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        Path directory = file.getParent();
        DirectoryWriter writer = writerAbove(directory);
        if (writer == null || directory == null) {
            if (mode == Mode.APPEND)
                shards.requireMayBlock(file);
            return disk.open(file, mode);
        }
        if (!shards.isOnShard())
            return new SettledFile(settled(file).open(file, mode), file, writer);
        LogTail log = mode == Mode.APPEND ? writer.tailOf(directory) : writer.find(directory);
        TailFile buffered = log == null ? null : log.openIfBuffered(file);
        if (buffered != null)
            return buffered;
        if (mode == Mode.READ)
            return ask(unsettled(file), file, path -> disk.open(path, Mode.READ));
        return writer.tailOf(directory).open(file, exists(file) ? size(file) : 0);
    }

    @Override
    public DiskFile openUncached(Path file) throws IOException {
        return settled(file).openUncached(file);
    }

    /** A file that another thread than a shard has opened. */
    private static final class SettledFile extends ForwardingDiskFile {
        private final Path path;
        private final DirectoryWriter writer;

        SettledFile(DiskFile file, Path path, DirectoryWriter writer) {
            super(file);
            this.path = path;
            this.writer = writer;
        }

        private @Nullable LogTail log() {
            writer.requireMayBlock(path);
            return writer.find(Objects.requireNonNull(path.getParent()));
        }

        private DiskFile changing() throws IOException {
            LogTail log = log();
            if (log != null)
                log.beforeChange(path);
            return file;
        }

        @Override
        public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
            changing().append(buffers, from, count);
        }

        @Override
        public void append(ByteBuffer buffer) throws IOException {
            changing().append(buffer);
        }

        @Override
        public void truncate(long size) throws IOException {
            changing().truncate(size);
        }

        @Override
        public void overwrite(ByteBuffer source, long position) throws IOException {
            LogTail log = log();
            if (log != null)
                log.beforeOverwrite(path);
            file.overwrite(source, position);
        }

        /** The system reports a failed write to only one sync, so a checkpoint must learn of it here. */
        @Override
        public void force() throws IOException {
            if (log() == null)
                file.force();
            else
                writer.force(file);
        }
    }

    // ---- questions

    /** Asks about a file without a tail. If a shard has renamed it, the disk may have either name. */
    private static <T> T ask(@Nullable LogTail log, Path file, PathQuery<T> query) throws IOException {
        LogTail.NameChange change = log == null ? null : log.changeOf(file);
        if (change == null)
            return query.ask(file);
        if (change.from().equals(file))
            throw new NoSuchFileException(file.toString());
        try {
            return query.ask(change.from());
        } catch (NoSuchFileException renamed) {
            return query.ask(file);
        }
    }

    @Override
    public boolean exists(Path path) throws IOException {
        LogTail log = unsettled(path);
        if (log != null && log.find(path) != null)
            return true;
        LogTail.NameChange change = log == null ? null : log.changeOf(path);
        return change == null ? disk.exists(path) : !change.from().equals(path);
    }

    @Override
    public long size(Path file) throws IOException {
        LogTail log = unsettled(file);
        FileTail tail = log == null ? null : log.find(file);
        return tail != null ? tail.size() : ask(log, file, disk::size);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        LogTail log = unsettled(file);
        FileTail tail = log == null ? null : log.find(file);
        if (log != null && tail != null && (tail.unwrittenBytes() > 0 || tail.size() == 0))
            return log.writer().wallMs();
        return ask(log, file, disk::modifiedMs);
    }

    @Override
    public boolean isNameCached(Path path) {
        LogTail log = tailOf(path.getParent());
        return (log != null && log.find(path) != null) || disk.isNameCached(path);
    }

    @Override
    public List<Entry> list(Path directory) throws IOException {
        return settled(directory).list(directory);
    }

    @Override
    public List<String> names(Path directory) throws IOException {
        return settled(directory).names(directory);
    }

    // ---- changes

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (defer(new LogTail.NameChange(from, to)))
            return;
        beforeRemoval(from);
        beforeRemoval(to);
        disk.rename(from, to);
    }

    @Override
    public void renameIfAbsent(Path from, Path to) throws IOException {
        beforeRemoval(from);
        settled(to).renameIfAbsent(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        if (defer(new LogTail.NameChange(path, null)))
            return;
        beforeRemoval(path);
        disk.delete(path);
    }

    private boolean defer(LogTail.NameChange change) {
        Path directory = change.from().getParent();
        DirectoryWriter writer = writerAbove(directory);
        return writer != null && directory != null && !shards.mayBlock()
                && writer.tailOf(directory).tryAdd(change);
    }

    private void beforeRemoval(Path path) throws IOException {
        shards.requireMayBlock(path);
        LogTail own = tailOf(path);
        if (own != null)
            own.writer().remove(own);
        LogTail log = tailOf(path.getParent());
        if (log != null)
            log.beforeChange(path);
    }

    @Override
    public void setModifiedMs(Path file, long timeMs) throws IOException {
        settled(file).setModifiedMs(file, timeMs);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        settled(directory).createDirectories(directory);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        settled(directory).syncDirectory(directory);
    }

    @Override
    public boolean syncFileSystem(Path path) throws IOException {
        DirectoryWriter writer = writers.get(path);
        if (writer != null)
            writer.settleAll();
        return settled(path).syncFileSystem(path);
    }
}
