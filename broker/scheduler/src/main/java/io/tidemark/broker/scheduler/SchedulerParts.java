package io.tidemark.broker.scheduler;

import io.tidemark.replication.partition.ReplicaShard;
import org.apache.kafka.common.TopicIdPartition;

/** The parts of a {@link PartitionScheduler} that its lanes and rounds work on. Owned by the shard. */
record SchedulerParts(SchedulerContext context, ReplicaShard shard, TopicIdPartition id, ScheduleLog log,
        ScheduleIndex index, LogReplay replay, HeldTargets held) {}
