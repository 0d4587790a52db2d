package io.tidemark.broker.scheduler;

import io.tidemark.broker.scheduler.TargetTopics.TargetTopic;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.partition.Partition;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link PartitionScheduler} that its lanes and rounds work on. Owned by the shard. */
record SchedulerParts(SchedulerContext context, Partition replica, TopicIdPartition id, int leaderEpoch,
        LogScanner log,
        ScheduleIndex index, LogReplay replay, HeldTargets held) {
    Shard shard() {
        return replica.shard();
    }

    /** Returns whether the replica still leads in this epoch. */
    boolean isLeading() {
        return log.leader().isLeading();
    }

    /** Returns whether a batch would get its offsets in the task that appends it. */
    boolean appendsAtOnce() {
        return isLeading() && !replica.isMoveCompleting() && !replica.isLogHeld();
    }

    /**
     * Returns why no claim could be written now; otherwise null. A leader that may have been replaced could do no harm, but
     * would abort the transactions of its successor.
     */
    @Nullable
    String obstacle() {
        TargetTopics topics = new TargetTopics(context.images());
        TargetTopic own = topics.find(id.topic());
        if (own == null || !own.topic().id().equals(id.topicId()))
            return "The topic was deleted.";
        if (context.images().mayHaveSuccessor(own.topic().partitions().get(id.partition())))
            return "The leader has lost its session with the controllers.";
        return topics.outage(own, id.partition());
    }
}
