package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Finds out how far the partitions in a log directory of Apache Kafka reach. Only reads; blocks; not thread-safe. */
public final class KafkaLogs {
    /**
     * The end of a replica.
     *
     * @param lastEpoch the leader epoch of its last record; -1 if it has none
     */
    public record End(Uuid topicId, int partition, int lastEpoch, long endOffset) {}

    private final Disk disk;
    private final Path path;
    private final ByteBuffer window = ByteBuffer.allocate(BatchScanner.WHOLE_WINDOW_BYTES);

    public KafkaLogs(Disk disk, Path path) {
        this.disk = disk;
        this.path = path;
    }

    /** Returns a sentence for each log that a node could not open as Kafka would. Kafka may be running. */
    public List<String> problems() throws IOException {
        List<String> problems = new ArrayList<>();
        for (Disk.Entry entry : disk.list(path)) {
            if (!entry.isDirectory() && isLog(entry.name()) && disk.exists(path.resolve(entry.name())))
                problems.add(path.resolve(entry.name())
                        + " is a symbolic link or a file, which Tidemark does not open as"
                        + " a log: once Kafka has stopped, put the partition's directory in its place.");
        }
        for (PartitionDirectoryName copy : directories(PartitionDirectoryName.Role.FUTURE))
            problems.add(copy.topicPartition() + " is being moved to " + path + ": let Kafka complete that.");
        for (PartitionDirectoryName name : directories(PartitionDirectoryName.Role.LOG)) {
            Path log = path.resolve(name.toString());
            if (hasOldFormat(log))
                problems.add(log
                        + " has records in a format from before Kafka 0.11: delete them, or copy them to a new topic.");
        }
        return problems;
    }

    private static boolean isLog(String name) {
        PartitionDirectoryName parsed = PartitionDirectoryName.parse(name);
        return parsed != null && parsed.role() == PartitionDirectoryName.Role.LOG
                && !name.equals(LogDirectoryLoader.METADATA_DIRECTORY);
    }

    private boolean hasOldFormat(Path log) throws IOException {
        for (Path segment : segments(disk, log).values()) {
            try (DiskFile file = disk.open(segment, Disk.Mode.READ)) {
                if (file.read(window.clear().limit(RecordBatch.MAGIC_AT + 1), 0) > RecordBatch.MAGIC_AT)
                    return window.getInt(RecordBatch.LENGTH_AT) > 0
                            && window.get(RecordBatch.MAGIC_AT) < RecordBatch.MAGIC;
            } catch (NoSuchFileException deletedByKafka) {
                // The next segment is the first one now.
            }
        }
        return false;
    }

    /** Returns the ends, sorted by the logs' names. After an unclean shutdown it reads all that was not flushed. */
    public List<End> ends() throws IOException, CorruptStateFileException {
        boolean wasClean = CleanShutdownMarker.read(disk, path) != null;
        Map<TopicPartition, Long> flushed = OffsetCheckpoint.readOrEmpty(disk,
                path.resolve(OffsetCheckpoint.RECOVERY_POINTS));
        List<End> ends = new ArrayList<>();
        for (PartitionDirectoryName name : directories(PartitionDirectoryName.Role.LOG)) {
            Path log = path.resolve(name.toString());
            PartitionMetadata topic = PartitionMetadata.read(disk, log);
            if (topic == null)
                continue;
            if (disk.names(log).stream().anyMatch(file -> file.endsWith(".swap")))
                throw new CorruptStateFileException(log,
                        "it has an unfinished compaction; start Kafka to complete it");
            long recoveryPoint = flushed.getOrDefault(name.topicPartition(), 0L);
            long end = wasClean && recoveryPoint > 0 ? recoveryPoint : recoveredEnd(log, recoveryPoint);
            ends.add(new End(topic.topicId(), name.topicPartition().partition(),
                    LeaderEpochs.read(disk, log).epochFor(end - 1), end));
        }
        return ends;
    }

    private long recoveredEnd(Path log, long recoveryPoint) throws IOException {
        NavigableMap<Long, Path> segments = segments(disk, log);
        long end = 0;
        for (var segment : segments.tailMap(Objects.requireNonNullElse(segments.floorKey(recoveryPoint), 0L))
                .entrySet()) {
            try (DiskFile file = disk.open(segment.getValue(), Disk.Mode.READ)) {
                BatchScanner scanner = BatchScanner.ofBatches(file, Math.toIntExact(file.size()), window);
                for (end = segment.getKey(); scanner.peek() == BatchScanner.Found.BATCH; scanner.advance())
                    end = scanner.batch().nextOffset();
                if (scanner.peek() == BatchScanner.Found.DAMAGE)
                    break;
            }
        }
        return end;
    }

    /** Lists the segment files of a log by their base offsets. */
    public static NavigableMap<Long, Path> segments(Disk disk, Path log) throws IOException {
        NavigableMap<Long, Path> segments = new TreeMap<>();
        for (String name : disk.names(log))
            segments.put(OffsetFileName.offsetIn(name, SegmentFiles.LOG), log.resolve(name));
        segments.remove(OffsetFileName.NONE);
        return segments;
    }

    private List<PartitionDirectoryName> directories(PartitionDirectoryName.Role role) throws IOException {
        return disk.list(path).stream().filter(Disk.Entry::isDirectory).map(Disk.Entry::name).sorted()
                .filter(name -> !name.equals(LogDirectoryLoader.METADATA_DIRECTORY))
                .flatMap(name -> Stream.ofNullable(PartitionDirectoryName.parse(name)))
                .filter(name -> name.role() == role).toList();
    }
}
