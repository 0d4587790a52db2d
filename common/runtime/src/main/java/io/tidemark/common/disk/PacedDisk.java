package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.DirtyLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.FileIdentity;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.Shard;
import io.tidemark.common.system.BoundedPool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The disk under a broker's log directories. It keeps the promises of {@link Disk}, except that a crash may lose a shard's
 * writes while their directory {@linkplain DirectoryWrites#isBlocked is blocked}. Safe on any thread.
 */
public final class PacedDisk extends ForwardingDisk {
    /** In reverse order, so that a directory within another one comes first. */
    private final Map<Path, PacedDirectory> directories = new TreeMap<>(Comparator.reverseOrder());

    public PacedDisk(Disk disk, List<Path> paths, List<? extends Shard> shards, WriteLimits limits,
            Clock clock, FaultHandler faults) {
        this(disk, paths, shards, limits, clock,
                (name, threads, maxWaiting) -> new BoundedPool(name, threads, maxWaiting, faults));
    }

    public PacedDisk(Disk disk, List<Path> paths, List<? extends Shard> shards, WriteLimits limits,
            Clock clock, DiskThreads threads) {
        super(disk);
        AtomicLong allDirtyBytes = new AtomicLong();
        for (Path each : paths) {
            String name = "dir-" + directories.size();
            DirtyBytes dirtyBytes = new DirtyBytes(limits.maxDirtyBytes(), allDirtyBytes,
                    () -> limits.mayBorrow() ? disk.dirtyLimits(each) : DirtyLimits.UNKNOWN,
                    threads.pool(name + "-dirty-limits", 1, 1), clock);
            directories.put(each.toAbsolutePath().normalize(),
                    new PacedDirectory(name, disk, dirtyBytes, shards, paths.size() > 1, limits, clock,
                            threads));
        }
    }

    /** Returns the state of the writes to a log directory. */
    public DirectoryWrites writesTo(Path directory) {
        return Objects.requireNonNull(directoryOf(directory));
    }

    private @Nullable PacedDirectory directoryOf(Path path) {
        Path absolute = path.toAbsolutePath().normalize();
        for (Map.Entry<Path, PacedDirectory> each : directories.entrySet()) {
            if (absolute.startsWith(each.getKey()))
                return each.getValue();
        }
        return null;
    }

    /** Returns the disk once the queued writes to a path are complete. */
    private Disk settled(Path path) throws IOException {
        PacedDirectory directory = directoryOf(path);
        if (directory != null)
            directory.awaitWrites(path);
        return disk;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        PacedDirectory directory = mode == Mode.APPEND ? directoryOf(file) : null;
        return directory == null ? settled(file).open(file, mode) : directory.openForAppend(file);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        PacedDirectory directory = directoryOf(path);
        return (directory != null && directory.isBeingWritten(path)) || settled(path).exists(path);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        settled(from);
        settled(to).rename(from, to);
    }

    @Override
    public void renameIfAbsent(Path from, Path to) throws IOException {
        settled(from);
        settled(to).renameIfAbsent(from, to);
    }

    @Override
    public DiskFile openUncached(Path file) throws IOException {
        return settled(file).openUncached(file);
    }

    @Override
    public DiskFile createUncached(Path file) throws IOException {
        return settled(file).createUncached(file);
    }

    @Override
    public List<Entry> list(Path directory) throws IOException {
        return settled(directory).list(directory);
    }

    @Override
    public List<String> names(Path directory) throws IOException {
        return settled(directory).names(directory);
    }

    @Override
    public long size(Path file) throws IOException {
        return settled(file).size(file);
    }

    @Override
    public long modifiedMs(Path file) throws IOException {
        return settled(file).modifiedMs(file);
    }

    @Override
    public void setModifiedMs(Path file, long timeMs) throws IOException {
        settled(file).setModifiedMs(file, timeMs);
    }

    @Override
    public FileIdentity identity(Path file) throws IOException {
        return settled(file).identity(file);
    }

    @Override
    public void delete(Path path) throws IOException {
        settled(path).delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        settled(directory).syncDirectory(directory);
    }

    @Override
    public boolean syncFileSystem(Path path) throws IOException {
        return settled(path).syncFileSystem(path);
    }
}
