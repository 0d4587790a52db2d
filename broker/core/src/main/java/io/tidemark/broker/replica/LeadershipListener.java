package io.tidemark.broker.replica;

import io.tidemark.replication.partition.Partition;

/** Listener for the partitions of a topic that this broker leads. Called on the partition's shard. */
public interface LeadershipListener {
    /**
     * Called when this broker starts to lead the partition, once per leader epoch, or stops leading it. The partition
     * is in the middle of a change: the listener must not call it, and schedules a task on its shard instead.
     */
    void changed(Partition partition);
}
