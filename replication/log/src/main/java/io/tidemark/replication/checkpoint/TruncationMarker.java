package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Marks that the last segment of a log is being truncated: the empty file {@code being-cut} in the partition's
 * directory. A process that is killed between truncating the file and syncing it leaves a file that looks shorter than
 * it may be on disk. If new bytes were appended to it and the power failed then, old bytes could come back after the
 * new ones. So the next open of the log syncs the segment first. The marker itself needs no sync: after a power failure
 * the visible file is the one on disk.
 *
 * @param disk the disk that the directory is on
 * @param directory the partition's directory
 */
public record TruncationMarker(Disk disk, Path directory) {
    public static final String FILE_NAME = "being-cut";

    /** Creates the marker, before the truncation. */
    public void set() throws IOException {
        disk.open(path(), Disk.Mode.APPEND).close();
    }

    /** Deletes the marker, after the truncation is synced. */
    public void clear() throws IOException {
        disk.delete(path());
    }

    private Path path() {
        return directory.resolve(FILE_NAME);
    }
}
