package io.tidemark.replication.inspect;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.LogMarker;
import io.tidemark.replication.directory.PartitionDirectoryView;
import io.tidemark.replication.inspect.LogTree.CheckpointedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The directory of one partition.
 *
 * @param disk the disk that the directory is on
 * @param directory the directory, {@code TOPIC-PARTITION}
 * @param checkpointed the partition's state in the log directory's files
 */
public record PartitionFiles(Disk disk, Path directory, CheckpointedState checkpointed) {
    /** The topics that Kafka always compacts. */
    private static final List<String> COMPACTED_TOPICS = List.of("__consumer_offsets-",
            "__transaction_state-",
            "__share_group_state-");

    /**
     * A file with an offset in its name.
     *
     * @param path the file
     * @param kind the kind of file
     * @param offset the offset in its name
     */
    public record OffsetFile(Path path, LogFileKind kind, long offset) {}

    /** The directory's name. */
    public String name() {
        return String.valueOf(directory.getFileName());
    }

    /** Whether there may be gaps between the log's offsets. */
    public boolean mayHaveGaps() throws IOException {
        return checkpointed.compacted() || COMPACTED_TOPICS.stream().anyMatch(name()::startsWith)
                || disk.exists(directory.resolve(LogMarker.COPIED_GAPS.fileName));
    }

    /** Access to the directory's small files. */
    public PartitionDirectoryView view() {
        return new PartitionDirectoryView(disk, directory);
    }

    /** Returns the files of one kind, by offset; ignores directories and links to directories. */
    public List<OffsetFile> files(LogFileKind kind) throws IOException {
        List<OffsetFile> found = new ArrayList<>();
        for (Disk.Entry entry : disk.list(directory)) {
            long offset = kind.offsetIn(entry.name());
            if (offset != LogFileKind.NO_OFFSET && !entry.isDirectory())
                found.add(new OffsetFile(directory.resolve(entry.name()), kind, offset));
        }
        found.sort(Comparator.comparingLong(OffsetFile::offset));
        return found;
    }

    /** Returns the path of the file of another kind with the same offset, which need not exist. */
    Path beside(OffsetFile segment, LogFileKind kind) {
        return segment.path().resolveSibling(kind.nameOf(segment.offset()));
    }
}
