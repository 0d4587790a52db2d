package io.tidemark.replication.checkpoint;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;

/** An empty file in a partition's directory, whose existence says something about the log. */
public enum LogMarker {
    /**
     * The offsets of the log have no gaps. A batch's checksum does not cover its base offset, so recovery cannot tell a
     * gap before the last batch from a damaged offset by the bytes alone. The file is created with the log and deleted
     * before the first gap is written; the directory must be synced before the gap counts as flushed. A log without it
     * may have gaps, which includes the logs of Kafka and of releases that did not write it.
     */
    GAPLESS("no-gaps"),

    /**
     * A gap was copied from another log, or adopted from Kafka. That log was compacted, though the topic may no longer be and this replica
     * never has been; so a missing offset is no evidence of damage here.
     */
    COPIED_GAPS("copied-gaps"),

    /**
     * The first segment is empty because its records are missing. Without this evidence an empty first segment of a
     * compacted log is a gap: Kafka's cleaner leaves one whenever it removes all of a segment's records.
     */
    LOST_START("lost-start"),
    /**
     * The last segment is being truncated; set before the truncation, and cleared after it is synced. A process that is
     * killed between truncating the file and syncing it leaves a file that looks shorter than it may be on disk. If new
     * bytes were appended to it and the power failed then, old bytes could come back after the new ones. So the next
     * open of the log syncs the segment first. The marker itself needs no sync: after a power failure the visible file
     * is the one on disk.
     */
    TRUNCATING("being-cut"),

    /**
     * Every record that the replica has counted as replicated is on disk, so a power failure takes none of them. It is set
     * only while all records are flushed, and its deletion is synced before an unflushed record counts. The settings are
     * no such evidence, since they may have changed just before the failure.
     */
    SYNCED("synced");

    public final String fileName;

    LogMarker(String fileName) {
        this.fileName = fileName;
    }

    /** Creates the marker in a partition's directory. */
    public void set(Disk disk, Path directory) throws IOException {
        disk.open(directory.resolve(fileName), Disk.Mode.APPEND).close();
    }

    public boolean isSet(Disk disk, Path directory) throws IOException {
        return disk.exists(directory.resolve(fileName));
    }

    /** Deletes the marker if it exists. */
    public void clear(Disk disk, Path directory) throws IOException {
        disk.delete(directory.resolve(fileName));
    }
}
