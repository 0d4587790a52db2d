package io.tidemark.broker.scheduler;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import org.apache.kafka.common.TopicIdPartition;

/** The parts of a {@link PartitionScheduler} that its lanes and rounds work on. Owned by the shard. */
record SchedulerParts(SchedulerContext context, Partition replica, TopicIdPartition id, int leaderEpoch,
        ScheduleLog log,
        ScheduleIndex index, LogReplay replay, HeldTargets held) {
    Shard shard() {
        return replica.shard();
    }

    /** Returns whether the replica still leads in this epoch. */
    boolean isLeading() {
        PartitionRegistration registration = replica.registration();
        return replica.isLeader() && registration != null && registration.leaderEpoch() == leaderEpoch;
    }

    /** Returns whether a batch would get its offsets in the task that appends it. */
    boolean appendsAtOnce() {
        return isLeading() && !replica.isMoveCompleting() && !replica.isLogHeld();
    }
}
