package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Records that a log itself has deleted its segments below an offset: the empty file {@code deleted-below-OFFSET} in
 * the partition's directory. It is on disk before the segments go, whereas the checkpoint of the log start offset may
 * lag; so a start can tell retention from lost files. The offset is in the name, so that a full disk needs no block for
 * it, and concurrent deletions need no order: the greatest offset counts. Blocks.
 *
 * @param disk the disk that the directory is on
 * @param directory the partition's directory
 */
public record DeletionMarker(Disk disk, Path directory) {
    private static final String PREFIX = "deleted-below-";

    /** Returns the offset that the files of a directory record; 0 if there is none. */
    public static long offsetIn(List<String> names) {
        return names.stream().mapToLong(DeletionMarker::offsetIn).reduce(0, Math::max);
    }

    /** Returns the offset in the name of a marker; {@link OffsetFileName#NONE} for any other file. */
    public static long offsetIn(String name) {
        return name.startsWith(PREFIX) ? OffsetFileName.offsetIn(name.substring(PREFIX.length()), "")
                : OffsetFileName.NONE;
    }

    /** Raises the offset; returns when it is synced to disk. */
    public void advanceTo(long offset) throws IOException {
        disk.open(directory.resolve(PREFIX + OffsetFileName.of(offset, "")), Disk.Mode.APPEND).close();
        disk.syncDirectory(directory);
        deleteUpTo(offset - 1);
    }

    /** Sets the offset of a log without segments, which may be lower than before. */
    public void resetTo(long offset) throws IOException {
        deleteUpTo(Long.MAX_VALUE);
        if (offset > 0)
            advanceTo(offset);
    }

    private void deleteUpTo(long maxOffset) throws IOException {
        for (String name : disk.names(directory)) {
            long offset = offsetIn(name);
            if (offset != OffsetFileName.NONE && offset <= maxOffset)
                disk.delete(directory.resolve(name));
        }
    }
}
