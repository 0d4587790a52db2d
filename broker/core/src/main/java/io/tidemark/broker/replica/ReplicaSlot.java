package io.tidemark.broker.replica;

import io.tidemark.replication.partition.Partition;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** The state of one replica on its shard. */
sealed interface ReplicaSlot {
    /**
     * An I/O thread is opening its log.
     *
     * @param unassigned the partitions of this name that the metadata has taken from the broker meanwhile
     */
    record Opening(AssignedPartition newest, Set<TopicIdPartition> unassigned) implements ReplicaSlot {
        Opening with(AssignedPartition next) {
            Set<TopicIdPartition> still = new HashSet<>(unassigned);
            still.remove(next.partition());
            return new Opening(next, still);
        }

        Opening without(TopicIdPartition gone) {
            Set<TopicIdPartition> more = new HashSet<>(unassigned);
            more.add(gone);
            return new Opening(newest, more);
        }
    }

    /** The replica is usable. */
    record Open(Partition partition, AssignedPartition newest) implements ReplicaSlot {}

    /** Its log could not be opened. */
    record Failed(TopicIdPartition partition) implements ReplicaSlot {}

    /** It is being deleted. A new topic with the same name may be waiting to replace it. */
    record Deleting(TopicIdPartition partition, @Nullable AssignedPartition next) implements ReplicaSlot {}
}
