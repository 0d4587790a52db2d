package io.tidemark.replication.directory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets aside a log that is in the way, when nothing proves that its records may be deleted. It gets Kafka's name for
 * such a directory, {@code topic-partition.UNIQUE-stray}, and only an operator deletes it. Stateless; blocks.
 */
final class StrayLogs {
    private static final Logger LOG = LoggerFactory.getLogger(StrayLogs.class);

    private StrayLogs() {}

    /** The reason for a log whose name a topic with another id needs. */
    static String ofAnotherTopic(Uuid topicId) {
        return "it does not belong to the topic that has this name now, with id " + topicId;
    }

    /** Renames the directory of a log that is not in use; returns when that is synced to disk. */
    static void rename(LogStore.Setup setup, Path directory, TopicPartition partition, String reason)
            throws IOException {
        Path parent = Objects.requireNonNull(directory.getParent());
        Path stray = parent.resolve(PartitionDirectoryName.stray(partition, setup.randomness()).toString());
        setup.disk().rename(directory, stray);
        setup.disk().syncDirectory(parent);
        LOG.warn(
                "Renamed {} to {}: {}. Its records are kept but not served; delete the directory once they are not"
                        + " needed",
                directory, stray, reason);
    }
}
