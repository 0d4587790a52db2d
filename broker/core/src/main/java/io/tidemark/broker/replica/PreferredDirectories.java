package io.tidemark.broker.replica;

import io.tidemark.replication.directory.LogDirectory;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The log directories that an operator has chosen for partitions that this broker does not hold yet, before a
 * reassignment adds them (KIP-113). Kept in memory only; with more than {@link #MAX} entries the oldest is dropped.
 * Owned by the shard.
 */
final class PreferredDirectories {
    /** The maximum number of entries per shard. */
    static final int MAX = 10_000;

    private final Map<TopicPartition, LogDirectory> directories = new LinkedHashMap<>();

    void put(TopicPartition partition, LogDirectory directory) {
        directories.remove(partition);
        if (directories.size() == MAX)
            directories.remove(directories.keySet().iterator().next());
        directories.put(partition, directory);
    }

    /** Removes and returns the directory for a partition that is being created, or null if none was chosen. */
    @Nullable
    LogDirectory take(TopicPartition partition) {
        return directories.remove(partition);
    }
}
