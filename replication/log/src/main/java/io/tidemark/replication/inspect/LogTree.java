package io.tidemark.replication.inspect;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.LogDirectoryView;
import io.tidemark.replication.directory.PartitionDirectoryView;
import io.tidemark.replication.directory.StandaloneCheckpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The partitions in a directory, which is one of a node's {@code log.dirs} or a single partition's directory, with
 * their offsets in the log directory's checkpoints.
 *
 * @param path the log directory; null for a single partition outside of any log directory
 * @param stoppedCleanly whether the last node that used the log directory shut down cleanly
 * @param partitions the partitions, by name
 * @param damage the damage in the log directory's own files
 */
public record LogTree(@Nullable Path path, boolean stoppedCleanly, List<PartitionFiles> partitions,
        List<Finding> damage) {
    /** Finds the partitions in {@code directory}; follows it if it is a link, and ignores links in it. */
    public static LogTree of(Disk disk, Path directory) throws IOException {
        return new Search(disk, directory).run();
    }

    /** One search of a directory. */
    private static final class Search {
        private final Disk disk;
        private final Path directory;
        private final List<Finding> damage = new ArrayList<>();

        Search(Disk disk, Path directory) {
            this.disk = disk;
            this.directory = directory;
        }

        LogTree run() throws IOException {
            List<Disk.Entry> entries = disk.list(directory);
            Path parent = directory.getParent();
            if (isPartition(entries)) {
                boolean isInLogDirectory = parent != null && new LogDirectoryView(disk, parent).isFormatted();
                return tree(isInLogDirectory ? parent : null, List.of(directory));
            }
            List<Path> partitions = entries.stream().filter(Disk.Entry::isDirectory)
                    .filter(entry -> PartitionDirectoryView.partitionOf(entry.name()) != null)
                    .map(entry -> directory.resolve(entry.name()))
                    .sorted(Comparator.comparing(Path::toString)).toList();
            if (partitions.isEmpty() && !new LogDirectoryView(disk, directory).isFormatted())
                throw new NotALogException(
                        directory + " is neither a log directory nor a partition's: there is no "
                                + "meta.properties, no directory named TOPIC-PARTITION and no segment in it");
            return tree(directory, partitions);
        }

        private static boolean isPartition(List<Disk.Entry> entries) {
            return entries.stream()
                    .anyMatch(entry -> LogFileKind.LOG.offsetIn(entry.name()) != LogFileKind.NO_OFFSET);
        }

        private LogTree tree(@Nullable Path root, List<Path> paths) throws IOException {
            if (root == null) {
                List<PartitionFiles> files = new ArrayList<>();
                for (Path path : paths)
                    files.add(new PartitionFiles(disk, path, noted(path, CheckpointedState.NOTHING)));
                return new LogTree(null, false, files, damage);
            }
            LogDirectoryView view = new LogDirectoryView(disk, root);
            Disk withJournal = view.withJournal();
            try {
                view.checkJournal();
            } catch (CorruptStateFileException e) {
                damage.add(Finding.of(e));
            }
            boolean clean = read(view::wasStoppedCleanly, false);
            Map<TopicPartition, Long> starts = read(view::logStartOffsets, Map.of());
            Map<TopicPartition, Long> recovery = read(view::recoveryPoints, Map.of());
            Map<TopicPartition, Long> highWatermarks = read(view::highWatermarks, Map.of());
            Map<TopicPartition, Long> compacted = read(view::compacted, Map.of());
            List<PartitionFiles> files = new ArrayList<>();
            for (Path path : paths) {
                TopicPartition partition = PartitionDirectoryView
                        .partitionOf(String.valueOf(path.getFileName()));
                CheckpointedState checkpointedState = partition == null ? CheckpointedState.NOTHING
                        : new CheckpointedState(starts.get(partition), recovery.get(partition),
                                highWatermarks.get(partition), clean, compacted.containsKey(partition));
                files.add(new PartitionFiles(withJournal, path, noted(path, checkpointedState)));
            }
            return new LogTree(root, clean, files, damage);
        }

        /** Returns a partition's own checkpoint, which the quorum's log has, or else {@code otherwise}. */
        private CheckpointedState noted(Path partition, CheckpointedState fallback) throws IOException {
            StandaloneCheckpoint own = this.<@Nullable StandaloneCheckpoint>read(
                    new PartitionDirectoryView(disk, partition)::standaloneCheckpoint, null);
            return own == null ? fallback
                    : new CheckpointedState(own.logStartOffset(), own.recoveryPoint(), null, false, false);
        }

        private <T extends @Nullable Object> T read(StateFile<T> file, T fallback) throws IOException {
            try {
                return file.read();
            } catch (CorruptStateFileException e) {
                damage.add(Finding.of(e));
                return fallback;
            }
        }
    }

    /** Reads a state file. */
    private interface StateFile<T extends @Nullable Object> {
        T read() throws IOException, CorruptStateFileException;
    }

    /**
     * The state of one partition in the log directory's files; fields are null if there is no entry.
     *
     * @param logStartOffset the first offset that readers may see
     * @param recoveryPoint the offset below which everything was flushed
     * @param highWatermark the last checkpointed high watermark
     * @param stoppedCleanly whether the last node that used the directory shut down cleanly
     * @param compacted whether the log was compacted, which leaves gaps between its offsets
     */
    public record CheckpointedState(@Nullable Long logStartOffset, @Nullable Long recoveryPoint,
            @Nullable Long highWatermark, boolean stoppedCleanly, boolean compacted) {
        static final CheckpointedState NOTHING = new CheckpointedState(null, null, null, false, false);
    }
}
