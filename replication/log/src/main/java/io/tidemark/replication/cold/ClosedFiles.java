package io.tidemark.replication.cold;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.pages.CachedPages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * As {@link CachedPages}, for files that are not open: their names, and the contents of small ones. Errors are left to
 * the code that opens the file afterwards. Owned by the shard.
 */
final class ClosedFiles {
    /** The number of remembered loads that the system has not confirmed. */
    static final int MAX_ASSUMED = 1_024;

    /** What a reader needs of files. They are loaded, remembered and forgotten together. */
    record FileNeed(List<Path> paths, boolean withContent) {}

    private final Disk disk;
    private final Clock clock;
    private final SequencedMap<FileNeed, Long> assumedAtNanos = new LinkedHashMap<>();

    ClosedFiles(Disk disk, Clock clock) {
        this.disk = disk;
        this.clock = clock;
    }

    boolean isCached(FileNeed need) {
        Long at = assumedAtNanos.get(need);
        return (at != null && clock.monotonicNanos() - at < CachedPages.ASSUMED_NANOS) || isReported(need);
    }

    private boolean isReported(FileNeed need) {
        return need.paths.stream().allMatch(each -> isReported(each, need.withContent));
    }

    private boolean isReported(Path path, boolean withContent) {
        if (!disk.isNameCached(path))
            return false;
        if (!withContent)
            return true;
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            long size = file.size();
            return file.cachedBytes(0, size) == size;
        } catch (IOException missingOrFailed) {
            return true;
        }
    }

    PageLoad load(FileNeed need) {
        return new PageLoad() {
            private boolean isConfirmed;

            @Override
            public void run(ByteBuffer buffer) {
                need.paths.forEach(each -> read(each, need.withContent, buffer));
                isConfirmed = isReported(need);
            }

            @Override
            public void complete() {
                if (!isConfirmed)
                    assume(need);
            }
        };
    }

    private void assume(FileNeed need) {
        long nowNanos = clock.monotonicNanos();
        assumedAtNanos.putLast(need, nowNanos);
        while (assumedAtNanos.size() > MAX_ASSUMED
                || nowNanos - assumedAtNanos.sequencedValues().getFirst() >= CachedPages.ASSUMED_NANOS)
            assumedAtNanos.pollFirstEntry();
    }

    private void read(Path path, boolean withContent, ByteBuffer buffer) {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            long size = withContent ? file.size() : 0;
            for (long at = 0; at < size; at += buffer.capacity()) file.read(buffer.clear(), at);
        } catch (IOException missingOrFailed) {
            // The system has cached that the file is missing, or the reader meets the same failure.
        }
    }
}
