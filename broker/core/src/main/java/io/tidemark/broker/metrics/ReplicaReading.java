package io.tidemark.broker.metrics;

import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A replica of this broker, as its shard sees it.
 *
 * @param isHighWatermarkKnown whether clients would be told the high watermark
 * @param replicas how many replicas there are beside those that a reassignment adds
 */
public record ReplicaReading(TopicIdPartition id, boolean isLeader, boolean isOffline,
        boolean isHighWatermarkKnown, int replicas, int isr, int minIsr, long bytes, int segments,
        long startOffset, long lastStableOffset, long highWatermark, long endOffset,
        BackpressureView backpressure) {
    /**
     * Reads a replica. Called on its shard.
     *
     * @param topics the newest metadata: a leader that ends a reassignment knows the new replicas only by the next change
     */
    public static ReplicaReading of(Partition partition, TopicsImage topics) {
        TopicIdPartition id = partition.id();
        PartitionImage assigned = topics.partition(id.topicId(), id.partition());
        PartitionLog log = partition.log();
        PartitionRegistration now = partition.registration();
        return new ReplicaReading(id, partition.isLeader(),
                partition.isOffline() || log.isOffline(), partition.isHighWatermarkKnown(),
                assigned == null ? 0 : assigned.replicas().size() - assigned.addingReplicas().size(),
                now == null ? 0 : now.isr().size(),
                partition.minInsyncReplicas(), log.sizeInBytes(), log.segmentCount(), log.logStartOffset(),
                log.lastStableOffset(), log.highWatermark(), log.logEndOffset(),
                partition.backpressure());
    }

    boolean isUnderReplicated() {
        return isLeader && isr < replicas;
    }

    boolean isUnderMinIsr() {
        return isLeader && isr < minIsr;
    }

    boolean isAtMinIsr() {
        return isLeader && isr == minIsr;
    }
}
