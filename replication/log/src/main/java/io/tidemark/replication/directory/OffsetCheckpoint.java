package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CheckpointText;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A checkpoint file with an offset for each partition of a log directory, in Kafka's text format: the line {@code 0},
 * the number of entries, and {@code TOPIC PARTITION OFFSET} lines. Always replaced as a whole. Blocks; written by one
 * thread at a time.
 *
 * @param disk the disk that the file is on
 * @param path the file's path
 */
record OffsetCheckpoint(Disk disk, Path path) {
    /** The offset up to which each log is synced to disk, where recovery begins. */
    static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";

    /** The log start offset of each log. */
    static final String LOG_START_OFFSETS = "log-start-offset-checkpoint";

    /** The high watermark of each replica. */
    static final String HIGH_WATERMARKS = "replication-offset-checkpoint";

    /** The offset up to which each log has been compacted. */
    static final String CLEANED_OFFSETS = "cleaner-offset-checkpoint";

    /** The largest file that is read: enough for a million partitions. */
    static final int MAX_BYTES = 64 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(OffsetCheckpoint.class);

    /** Replaces all entries; returns when they are synced to disk. */
    void write(Map<TopicPartition, Long> offsets) throws IOException {
        StringBuilder text = CheckpointText.begin(offsets.size());
        offsets.forEach((partition, offset) -> text.append(partition.topic()).append(' ')
                .append(partition.partition()).append(' ').append(offset.longValue()).append('\n'));
        new AtomicFile(disk, path).write(text.toString());
    }

    /** Reads all entries; none if there is no file. */
    Map<TopicPartition, Long> read() throws IOException, CorruptStateFileException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        String text = new AtomicFile(disk, path).readText(MAX_BYTES);
        if (text != null)
            CheckpointText.parse(path, text, 3, (line, fields) -> put(offsets, line, fields));
        return offsets;
    }

    /** Treats a corrupt checkpoint as empty: everything in it can be read from the logs. */
    static Map<TopicPartition, Long> readOrEmpty(Disk disk, Path file) throws IOException {
        try {
            return new OffsetCheckpoint(disk, file).read();
        } catch (CorruptStateFileException e) {
            LOG.warn("Ignoring an invalid checkpoint: {}", e.getMessage());
            return Map.of();
        }
    }

    private void put(Map<TopicPartition, Long> offsets, int line, String[] fields)
            throws CorruptStateFileException {
        if (!PartitionDirectoryName.isTopicName(fields[0]))
            throw new CorruptStateFileException(path, line,
                    "'" + CheckpointText.abbreviate(fields[0]) + "' is not a valid topic name");
        TopicPartition partition = new TopicPartition(fields[0],
                CheckpointText.smallNumber(path, line, fields[1], "partition"));
        long offset = CheckpointText.number(path, line, fields[2], "offset");
        if (offsets.put(partition, offset) != null)
            throw new CorruptStateFileException(path, line, partition + " appears twice");
    }
}
