package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CheckpointText;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * The topic id of a partition's directory: the file {@code partition.metadata}, with two lines, {@code version: 0} and
 * {@code topic_id: UUID}. A topic that was deleted and created again with the same name has another id, so the old log
 * is not used for the new topic.
 *
 * @param topicId the topic's id, never {@link Uuid#ZERO_UUID}
 */
record PartitionMetadata(Uuid topicId) {
    static final String FILE_NAME = "partition.metadata";
    static final int MAX_BYTES = 1024;

    private static final String VERSION_KEY = "version:";
    private static final String TOPIC_ID_KEY = "topic_id:";

    PartitionMetadata {
        if (topicId.equals(Uuid.ZERO_UUID))
            throw new IllegalArgumentException("no topic has the id zero");
    }

    /** Writes the file into a partition's directory; returns when it is synced to disk. */
    void write(Disk disk, Path directory) throws IOException {
        file(disk, directory).write(text());
    }

    /** As {@link #write}, without a sync. A crash of the process leaves the whole file or none. */
    void writeUnsynced(Disk disk, Path directory) throws IOException {
        file(disk, directory).writeUnsynced(StandardCharsets.UTF_8.encode(text()));
    }

    private static AtomicFile file(Disk disk, Path directory) {
        return new AtomicFile(disk, directory.resolve(FILE_NAME));
    }

    private String text() {
        return VERSION_KEY + " 0\n" + TOPIC_ID_KEY + " " + topicId;
    }

    /** Reads the file of a partition's directory; returns null if there is none. */
    static @Nullable PartitionMetadata read(Disk disk, Path directory)
            throws IOException, CorruptStateFileException {
        AtomicFile file = file(disk, directory);
        String text = file.readText(MAX_BYTES);
        if (text == null)
            return null;
        String[] lines = CheckpointText.lines(text);
        CheckpointText.smallNumber(file.path(), 1, value(file.path(), lines, 0, VERSION_KEY), "version");
        String topicId = value(file.path(), lines, 1, TOPIC_ID_KEY);
        try {
            return new PartitionMetadata(Uuid.fromString(topicId));
        } catch (IllegalArgumentException e) {
            throw new CorruptStateFileException(file.path(), 2,
                    "topic id '" + topicId + "': " + e.getMessage());
        }
    }

    /** Whether a partition's directory has the file, and it is not torn or damaged. */
    static boolean isReadable(Disk disk, Path directory) throws IOException {
        try {
            return read(disk, directory) != null;
        } catch (CorruptStateFileException e) {
            return false;
        }
    }

    private static String value(Path file, String[] lines, int index, String key)
            throws CorruptStateFileException {
        String line = index < lines.length ? lines[index] : "";
        String[] fields = CheckpointText.halves(line);
        if (fields.length != 2 || !fields[0].equals(key))
            throw new CorruptStateFileException(file, index + 1,
                    "'" + CheckpointText.abbreviate(line) + "' is not '" + key + " VALUE'");
        return fields[1];
    }

    /**
     * Returns whether a log belongs to a topic. A log without a topic id was created before ids existed, or a crash
     * has interrupted its creation; it gets this one. Reads the file only once, since the id never changes.
     */
    static boolean claim(Disk disk, PartitionLog log, Uuid topicId) {
        try {
            if (log.topicId() == null) {
                PartitionMetadata found = read(disk, log.directory());
                if (found == null)
                    new PartitionMetadata(topicId).write(disk, log.directory());
                log.assignTopicId(found == null ? topicId : found.topicId());
            }
            return topicId.equals(log.topicId());
        } catch (IOException | CorruptStateFileException e) {
            throw new LogOfflineException(log.directory(),
                    new IOException("its topic cannot be determined", e));
        }
    }
}
