package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.checkpoint.OffsetFileName;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.BatchScanner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Finds out how far the partitions in a log directory of Apache Kafka reach, and whether a node can serve them. Blocks; not thread-safe. */
public final class KafkaLogs {
    /**
     * The end of a replica.
     *
     * @param lastEpoch the leader epoch of its last record; -1 if it has none
     */
    public record End(Uuid topicId, int partition, int lastEpoch, long endOffset) {}

    /** Small, so that most of a large batch is skipped. */
    private static final int HEADER_WINDOW_BYTES = 16 << 10;

    private final List<Path> compacted = new ArrayList<>();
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
        return problems;
    }

    /**
     * Reads all batch headers, and returns a sentence for each log that a node could not serve. Kafka may be running.
     *
     * @param progress gets a line whenever segments of {@code stepBytes} have been passed
     */
    public List<String> scan(long stepBytes, Consumer<String> progress)
            throws IOException, CorruptStateFileException {
        List<String> problems = new ArrayList<>();
        List<PartitionDirectoryName> names = directories(PartitionDirectoryName.Role.LOG);
        ByteBuffer headers = ByteBuffer.allocate(HEADER_WINDOW_BYTES);
        Map<TopicPartition, Long> flushed = recoveryPoints();
        long[] bytes = {0};
        for (int i = 0; i < names.size(); i++) {
            Path log = path.resolve(names.get(i).toString());
            String place = "log " + (i + 1) + " of " + names.size() + " in " + path;
            KafkaLogScan scan = new KafkaLogScan(disk, log,
                    flushed.getOrDefault(names.get(i).topicPartition(), 0L), headers);
            try {
                Optional.ofNullable(scan.findProblem(size -> {
                    if ((bytes[0] + size) / stepBytes > bytes[0] / stepBytes)
                        progress.accept("Checked " + ((bytes[0] + size) >> 20) + " MiB, up to " + place);
                    bytes[0] += size;
                })).ifPresent(problems::add);
            } catch (NoSuchFileException deletedByKafka) {
                continue;
            }
            if (scan.isCompacted())
                compacted.add(log);
        }
        return problems;
    }

    /** Marks the logs in which {@link #scan} has found a cleaner's gaps, since their topics may no longer be compacted. */
    public void markGaps() throws IOException {
        for (Path log : compacted)
            LogMarker.COPIED_GAPS.set(disk, log);
        if (!compacted.isEmpty())
            disk.syncFileSystem(path);
    }

    /** Deletes the marks of {@link #markGaps}. */
    public void unmarkGaps() throws IOException {
        for (PartitionDirectoryName name : directories(PartitionDirectoryName.Role.LOG))
            LogMarker.COPIED_GAPS.clear(disk, path.resolve(name.toString()));
    }

    private static boolean isLog(String name) {
        PartitionDirectoryName parsed = PartitionDirectoryName.parse(name);
        return parsed != null && parsed.role() == PartitionDirectoryName.Role.LOG
                && !name.equals(LogDirectoryLoader.METADATA_DIRECTORY);
    }

    /** Returns the ends, sorted by the logs' names. After an unclean shutdown it reads all that was not flushed. */
    public List<End> ends() throws IOException, CorruptStateFileException {
        boolean wasClean = CleanShutdownMarker.read(disk, path) != null;
        Map<TopicPartition, Long> flushed = recoveryPoints();
        Map<TopicPartition, Long> cleaned = OffsetCheckpoint.readOrEmpty(disk,
                path.resolve(OffsetCheckpoint.CLEANED_OFFSETS));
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
            long end = wasClean && recoveryPoint > 0 ? recoveryPoint
                    : recoveredEnd(log, recoveryPoint, cleaned.getOrDefault(name.topicPartition(), 0L));
            ends.add(new End(topic.topicId(), name.topicPartition().partition(),
                    LeaderEpochs.read(disk, log).epochFor(end - 1), end));
        }
        return ends;
    }

    private Map<TopicPartition, Long> recoveryPoints() throws IOException {
        return OffsetCheckpoint.readOrEmpty(disk, path.resolve(OffsetCheckpoint.RECOVERY_POINTS));
    }

    /** A recovery takes a gap between unflushed segments for a lost write, and would delete the later ones. */
    private long recoveredEnd(Path log, long recoveryPoint, long cleanedUpTo)
            throws IOException, CorruptStateFileException {
        NavigableMap<Long, Path> segments = segments(disk, log);
        long end = -1;
        for (var segment : segments.tailMap(Objects.requireNonNullElse(segments.floorKey(recoveryPoint), 0L))
                .entrySet()) {
            if (end >= Math.max(recoveryPoint, cleanedUpTo) && segment.getKey() > end)
                throw new CorruptStateFileException(log,
                        "Kafka was killed before it had flushed the gap at offset "
                                + end
                                + "; start Kafka again, and stop this node in order, before the others");
            try (DiskFile file = disk.open(segment.getValue(), Disk.Mode.READ)) {
                BatchScanner scanner = BatchScanner.ofBatches(file, Math.toIntExact(file.size()), window);
                for (end = segment.getKey(); scanner.peek() == BatchScanner.Found.BATCH; scanner.advance())
                    end = scanner.batch().nextOffset();
                if (scanner.peek() == BatchScanner.Found.DAMAGE)
                    break;
            }
        }
        return Math.max(0, end);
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
