package io.tidemark.replication.metadata;

import java.util.List;
import org.apache.kafka.common.TopicIdPartition;

/**
 * An ISR that a leader proposes to the controllers. They accept it only while the partition has these epochs.
 *
 * @param newIsr all members, including the leader
 */
public record IsrProposal(TopicIdPartition partition, int leaderEpoch, int partitionEpoch,
        List<IsrMember> newIsr) {
    public IsrProposal {
        newIsr = List.copyOf(newIsr);
    }
}
