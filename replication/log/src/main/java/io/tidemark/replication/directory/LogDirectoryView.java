package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.journal.JournalReplay;
import io.tidemark.replication.journal.JournaledView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Read-only access to the state files of a log directory, without its lock. Each method reads its file again, since a
 * running node may have replaced it; blocks. Thread-safe.
 *
 * @param disk the disk that the directory is on
 * @param path the directory
 */
public record LogDirectoryView(Disk disk, Path path) {
    /** Whether the directory is formatted as a log directory. */
    public boolean isFormatted() throws IOException {
        return disk.exists(path.resolve(MetaProperties.FILE_NAME));
    }

    /** Returns the disk as the next start will see it, with the records that only the directory's journal has. */
    public Disk withJournal() throws IOException {
        return JournalMark.isSet(disk, path) ? JournaledView.of(disk, path) : disk;
    }

    /** Fails if the next start cannot restore all records that the journal should have. */
    public void checkJournal() throws IOException, CorruptStateFileException {
        JournalReplay replay = new JournalReplay(disk, path);
        String problem = replay.findProblem(JournalMark.isSet(disk, path));
        if (problem != null)
            throw new CorruptStateFileException(replay.path(),
                    problem + ", so the logs may lack recent records. Only an intact copy that is put back before the"
                            + " next start restores them");
    }

    /** Whether the last node that used the directory shut down cleanly, and none uses it since. */
    public boolean wasStoppedCleanly() throws IOException, CorruptStateFileException {
        return disk.exists(path.resolve(ClosedLogsFile.FILE_NAME))
                || CleanShutdownMarker.read(disk, path) != null;
    }

    /** The log start offset of each log that has a checkpointed one. */
    public Map<TopicPartition, Long> logStartOffsets() throws IOException, CorruptStateFileException {
        return read(OffsetCheckpoint.LOG_START_OFFSETS);
    }

    /** The recovery point of each log that has a checkpointed one. */
    public Map<TopicPartition, Long> recoveryPoints() throws IOException, CorruptStateFileException {
        return read(OffsetCheckpoint.RECOVERY_POINTS);
    }

    /** The high watermark of each log that has a checkpointed one. */
    public Map<TopicPartition, Long> highWatermarks() throws IOException, CorruptStateFileException {
        return read(OffsetCheckpoint.HIGH_WATERMARKS);
    }

    /** The logs that were compacted, up to which offset; compaction leaves gaps between offsets. */
    public Map<TopicPartition, Long> compacted() throws IOException, CorruptStateFileException {
        return read(OffsetCheckpoint.CLEANED_OFFSETS);
    }

    private Map<TopicPartition, Long> read(String name) throws IOException, CorruptStateFileException {
        return new OffsetCheckpoint(disk, path.resolve(name)).read();
    }
}
