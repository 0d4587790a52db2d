package io.tidemark.controller.decision.partition;

import io.tidemark.common.config.key.InternalTopicKeys;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * The next state of a partition, without its epochs and directories, which follow from the current state.
 *
 * @param assignment the replicas
 * @param isr the in-sync replicas, in the order of the replicas
 * @param elr the eligible leader replicas, in the order of the replicas
 * @param leader the leader, or {@link PartitionImage#NO_LEADER}
 * @param lastKnownLeader the last leader while there is none, if it is still a replica
 */
record PartitionState(Assignment assignment, BrokerIds isr, BrokerIds elr, int leader, int lastKnownLeader) {
    /** The id of a replica's log directory while it is not known. */
    private static final Uuid UNKNOWN = Uuid.ZERO_UUID;

    /**
     * Returns the event that changes the current state into this one; empty if they are the same.
     *
     * @param emptied a replica that has lost its log, and is {@link ReplicaDirectories#LOST} until it is in sync;
     *     {@link PartitionImage#NO_LEADER} for none
     */
    Optional<MetadataRecord> toRecord(PartitionImage was, Uuid topicId, int partition, int emptied) {
        PartitionChangeBuilder builder = new PartitionChangeBuilder(topicId, partition, was)
                .replicas(assignment.replicas())
                .addingReplicas(assignment.adding())
                .removingReplicas(assignment.removing())
                .isr(isr)
                .eligibleLeaderReplicas(elr)
                .leader(leader)
                .lastKnownLeader(lastKnownLeader)
                .awaitsReplicas(was.awaitsReplicas() && stillAwaitsReplicas(Assignment.of(was)));
        boolean moved = !assignment.replicas().equals(was.replicas());
        if (moved && !assignment.replicas().containsAll(was.replicas()))
            builder.newLeaderEpoch(); // a removed replica must not go on fetching in this epoch
        if (!was.directories().isUnknown() || emptied != PartitionImage.NO_LEADER)
            builder.directories(directories(was, emptied));
        return builder.toRecord();
    }

    /** The wait ends with the default factor, and when an operator takes replicas away. */
    private boolean stillAwaitsReplicas(Assignment before) {
        int settled = assignment.originalReplicas().size();
        return settled < InternalTopicKeys.DEFAULT_FACTOR && settled >= before.originalReplicas().size();
    }

    /**
     * Remaining replicas keep their directory; it becomes unknown for new ones, and for those that are in sync again
     * after they lost their log.
     */
    private ReplicaDirectories directories(PartitionImage was, int emptied) {
        List<Uuid> ids = new ArrayList<>();
        for (int i = 0; i < assignment.replicas().size(); i++) {
            int id = assignment.replicas().get(i);
            Uuid before = id == emptied ? ReplicaDirectories.LOST : was.directory(id);
            ids.add(before.equals(ReplicaDirectories.LOST) && isr.contains(id) ? UNKNOWN : before);
        }
        boolean anyKnown = ids.stream().anyMatch(id -> !id.equals(UNKNOWN));
        return anyKnown ? ReplicaDirectories.of(ids) : ReplicaDirectories.UNKNOWN;
    }
}
