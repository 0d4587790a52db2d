package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.DirtyLimits;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A disk that limits how much of each log directory is only in the page cache. Safe on any thread. */
public final class PacedDisk extends ForwardingDisk {
    private static final String SEGMENT_SUFFIX = ".log";

    /** In reverse order, so that a directory within another one comes first. */
    private final Map<Path, PacedDirectory> directories = new TreeMap<>(Comparator.reverseOrder());

    public PacedDisk(Disk disk, List<Path> paths, WriteLimits limits, Clock clock, DiskThreads threads) {
        super(disk);
        AtomicLong allDirtyBytes = new AtomicLong();
        for (Path each : paths) {
            String name = "dir-" + directories.size();
            DirtyBytes dirtyBytes = new DirtyBytes(limits.maxDirtyBytes(), allDirtyBytes,
                    () -> limits.mayBorrow() ? disk.dirtyLimits(each) : DirtyLimits.UNKNOWN,
                    threads.pool(name + "-dirty-limits", 1, 1), clock);
            directories.put(each.toAbsolutePath().normalize(),
                    new PacedDirectory(name, disk, dirtyBytes, paths.size() > 1, limits, clock, threads));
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

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        PacedDirectory directory = mode == Mode.APPEND && file.toString().endsWith(SEGMENT_SUFFIX)
                ? directoryOf(file) : null;
        DiskFile open = disk.open(file, mode);
        return directory == null ? open : new PacedFile(open, file, directory);
    }
}
