package io.tidemark.broker.sim;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.SeededRandomness;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;

/** A partition of the cluster, with the results that clients have received. */
public record SimulatedPartition(TopicIdPartition id, History history) {
    public PartitionImage in(ClusterImage image) {
        return Objects.requireNonNull(image.topics().partition(id.topicId(), id.partition()));
    }

    PartitionRegistration registrationIn(ClusterImage image) {
        MirroredTopicChanged mirrored = image.mirrors().topic(id.topicId());
        return PartitionRegistration.of(in(image),
                mirrored == null ? null : Mirroring.of(mirrored, id.partition()));
    }

    /** Returns whether a process leads the partition by the newest metadata, and has applied that. */
    boolean isLedBy(ClusterBroker.Incarnation incarnation) {
        Partition here = incarnation.readable(id);
        return here != null && here.isLeader()
                && registrationIn(incarnation.broker().world.controller.image())
                        .equals(here.registration());
    }

    /** Returns the leader by the newest metadata, or sometimes any broker; -1 if there is no leader. */
    int likelyLeader(ClusterWorld world, SeededRandomness random) {
        return random.oneIn(15) ? random.nextInt(world.seed.brokers())
                : in(world.controller.image()).leader();
    }

    /** Returns the highest offset that was returned as committed; -1 before any. */
    long lastCommitted() {
        return history.committed().isEmpty() ? -1 : history.committed().lastKey();
    }

    @Override
    public String toString() {
        return id.topicPartition().toString();
    }
}
