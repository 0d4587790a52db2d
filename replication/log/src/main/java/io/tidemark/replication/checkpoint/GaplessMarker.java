package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Marks a log whose offsets have no gaps: the empty file {@code no-gaps} in the partition's directory. A batch's
 * checksum does not cover its base offset, so recovery cannot tell a gap before the last batch from a damaged offset
 * by the bytes alone. The file is created with the log and deleted before the first gap is written. A log without it
 * may have gaps, which includes the logs of Kafka and of releases that did not write it.
 *
 * @param disk the disk that the directory is on
 * @param directory the partition's directory
 */
public record GaplessMarker(Disk disk, Path directory) {
    public static final String FILE_NAME = "no-gaps";

    /** Creates the marker of an empty log. */
    public void set() throws IOException {
        disk.open(path(), Disk.Mode.APPEND).close();
    }

    /** Deletes the marker if it exists. The directory must be synced before the gap counts as flushed. */
    public void clear() throws IOException {
        disk.delete(path());
    }

    private Path path() {
        return directory.resolve(FILE_NAME);
    }
}
