package io.tidemark.broker.scheduler;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import org.apache.kafka.common.TopicIdPartition;

/** The parts of a {@link PartitionScheduler} that its lanes and rounds work on. Owned by the shard. */
record SchedulerParts(SchedulerContext context, Partition replica, TopicIdPartition id, ScheduleLog log,
        ScheduleIndex index, LogReplay replay, HeldTargets held) {
    Shard shard() {
        return replica.shard();
    }
}
