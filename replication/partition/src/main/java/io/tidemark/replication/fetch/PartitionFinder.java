package io.tidemark.replication.fetch;

import io.tidemark.replication.partition.Partition;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Finds the partitions of a fetch on its shard. Called on the shard. */
public interface PartitionFinder {
    /** Returns the replica if it can be read here, otherwise null. */
    @Nullable
    Partition find(TopicIdPartition id);

    /** Returns the error code for a partition that {@link #find} does not find. */
    Errors errorForMissing(TopicIdPartition id);
}
