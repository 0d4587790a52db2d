package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.OffsetIndex;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.producer.DerivedProducerIds;
import io.tidemark.replication.record.BatchScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A log in the directory of a stopped broker. Its end is read from the last batch headers, so the broker's start may
 * still cut off a torn write.
 *
 * @param lastEpoch the leader epoch of the last record; -1 if there is none
 * @param highestEpoch the highest leader epoch that the log has seen, with or without records
 * @param highestProducerId the highest one among the last batches that is not derived; -1 if there is none
 * @param isKept whether the broker has seen the deletion of its topic; the name may be truncated then
 */
public record StoredLog(TopicIdPartition id, int lastEpoch, long endOffset, int highestEpoch,
        long highestProducerId, boolean isKept) {
    public static final Comparator<StoredLog> BY_LENGTH = Comparator.comparingInt(StoredLog::lastEpoch)
            .thenComparingLong(StoredLog::endOffset);

    private static final int WINDOW_BYTES = 16 << 10;

    /**
     * Lists the logs of a log directory by their names. The time does not grow with their sizes. Only reads; blocks.
     *
     * @param problems gets a sentence for each log that is left out because it is damaged
     */
    public static List<StoredLog> allIn(Disk disk, Path logDirectory, Consumer<String> problems)
            throws IOException {
        List<StoredLog> logs = new ArrayList<>();
        ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES);
        for (String name : disk.list(logDirectory).stream().filter(Disk.Entry::isDirectory)
                .map(Disk.Entry::name)
                .sorted().toList()) {
            PartitionDirectoryName parsed = PartitionDirectoryName.parse(name);
            if (parsed == null || name.equals(LogDirectoryLoader.METADATA_DIRECTORY))
                continue;
            boolean isKept = parsed.role() == PartitionDirectoryName.Role.KEPT;
            if (!isKept && parsed.role() != PartitionDirectoryName.Role.LOG)
                continue;
            try {
                PartitionMetadata topic = PartitionMetadata.read(disk, logDirectory.resolve(name));
                if (topic != null) // otherwise it is empty, or one of the TornLogs
                    logs.add(read(disk, logDirectory.resolve(name),
                            new TopicIdPartition(topic.topicId(), parsed.topicPartition()), isKept, window));
            } catch (CorruptStateFileException e) {
                problems.accept("The log of " + name + " cannot be identified: " + e.getMessage() + ".");
            }
        }
        return logs;
    }

    private static StoredLog read(Disk disk, Path log, TopicIdPartition id, boolean isKept, ByteBuffer window)
            throws IOException {
        NavigableMap<Long, Path> segments = KafkaLogs.segments(disk, log);
        long endOffset = segments.isEmpty() ? 0 : segments.lastKey();
        int lastEpoch = -1;
        long producerId = -1;
        for (var segment : segments.reversed().entrySet()) {
            try (DiskFile file = disk.open(segment.getValue(), Disk.Mode.READ)) {
                BatchScanner scanner = BatchScanner.ofHeaders(file, Math.toIntExact(file.size()), window);
                seekToLastIndexed(scanner, disk, log, segment.getKey());
                for (; scanner.peek() == BatchScanner.Found.BATCH; scanner.advance()) {
                    lastEpoch = scanner.batch().leaderEpoch();
                    endOffset = Math.max(endOffset, scanner.batch().nextOffset());
                    if (!DerivedProducerIds.isDerived(scanner.batch().producerId()))
                        producerId = Math.max(producerId, scanner.batch().producerId());
                }
                if (scanner.position() > 0)
                    break;
            }
        }
        return new StoredLog(id, lastEpoch, endOffset, Math.max(lastEpoch, checkpointedEpoch(disk, log)),
                producerId, isKept);
    }

    /** Leaves the scanner at the start if the index does not match the segment, as after a power failure. */
    private static void seekToLastIndexed(BatchScanner scanner, Disk disk, Path log, long baseOffset)
            throws IOException {
        Path index = log.resolve(OffsetFileName.of(baseOffset, SegmentFiles.OFFSET_INDEX));
        long entries = disk.exists(index) ? disk.size(index) / OffsetIndex.ENTRY_BYTES : 0;
        if (entries == 0)
            return;
        ByteBuffer entry = ByteBuffer.allocate(OffsetIndex.ENTRY_BYTES);
        try (DiskFile file = disk.open(index, Disk.Mode.READ)) {
            file.read(entry, (entries - 1) * OffsetIndex.ENTRY_BYTES);
        }
        if (scanner.seek(Math.max(0, entry.getInt(Integer.BYTES))).peek() != BatchScanner.Found.BATCH
                || scanner.batch().nextOffset() - 1 != baseOffset + entry.getInt(0))
            scanner.seek(0);
    }

    private static int checkpointedEpoch(Disk disk, Path log) throws IOException {
        try {
            return LeaderEpochs.read(disk, log).latestEpoch();
        } catch (CorruptStateFileException rebuiltAtTheStart) {
            return -1;
        }
    }
}
