package io.tidemark.replication.directory;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.producer.ProducerSnapshots;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.producer.TransactionIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Read-only access to the small files of a partition's directory, without owning the log. Does not repair damaged
 * files. Each method reads its file again; blocks. Thread-safe.
 *
 * @param disk the disk that the directory is on
 * @param directory the partition's directory
 */
public record PartitionDirectoryView(Disk disk, Path directory) {
    /** Returns the partition whose log is in a directory of this name; null for any other name. */
    public static @Nullable TopicPartition partitionOf(String directoryName) {
        PartitionDirectoryName name = PartitionDirectoryName.parse(directoryName);
        return name == null || name.role() != PartitionDirectoryName.Role.LOG ? null : name.topicPartition();
    }

    /** Reads the leader epochs with their start offsets, ascending; none if there is no file. */
    public List<OffsetAndEpoch> leaderEpochs() throws IOException, CorruptStateFileException {
        LeaderEpochs epochs = LeaderEpochs.read(disk, directory);
        List<OffsetAndEpoch> entries = new ArrayList<>(epochs.size());
        for (int i = 0; i < epochs.size(); i++) entries.add(epochs.entry(i));
        return entries;
    }

    /** The file that {@link #leaderEpochs} reads. */
    public Path leaderEpochsFile() {
        return LeaderEpochs.file(disk, directory).path();
    }

    /** Reads a snapshot and passes the state of each producer to {@code sink}, in the order of their ids. */
    public void producers(long snapshotOffset, Consumer<ProducerState> sink)
            throws IOException, CorruptStateFileException {
        ProducerStates states = new ProducerStates(ProducerStates.LARGEST_MAX_PRODUCER_IDS);
        new ProducerSnapshots(disk, directory).read(snapshotOffset, states);
        states.forEach(sink);
    }

    /** Checks the entries of a segment's transaction index for consistency. */
    public void checkTransactionIndex(long baseOffset) throws IOException, CorruptStateFileException {
        TransactionIndex.in(disk, directory, baseOffset).check();
    }

    /**
     * Reads the checkpoint of a log outside of any log directory, such as the quorum's; returns null for any other log.
     */
    public @Nullable StandaloneCheckpoint standaloneCheckpoint()
            throws IOException, CorruptStateFileException {
        return StandaloneCheckpoint.read(disk, directory);
    }

    /** Reads the topic id; returns null if there is no such file. */
    public @Nullable Uuid topicId() throws IOException, CorruptStateFileException {
        PartitionMetadata metadata = PartitionMetadata.read(disk, directory);
        return metadata == null ? null : metadata.topicId();
    }
}
