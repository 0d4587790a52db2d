package io.tidemark.broker.sim;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.decision.partition.AlterPartition;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.Partition;
import java.util.Objects;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionRequestData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionRequestData.TopicData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.jspecify.annotations.Nullable;

/** Checks two rules of ISR changes directly. Breaking one loses records in only one of several hundred seeds. */
final class IsrProposalChecks {
    private IsrProposalChecks() {}

    /** Lets the controller decide, and checks that no proposal for an earlier partition epoch has changed anything. */
    static AlterPartitionResponseData decide(SimulatedController controller,
            AlterPartitionRequestData request) {
        ClusterImage before = controller.image();
        AlterPartitionResponseData response = controller.decide(new AlterPartition(), request);
        for (TopicData topic : request.topics()) {
            for (PartitionData proposal : topic.partitions()) {
                PartitionImage was = before.topics().partition(topic.topicId(), proposal.partitionIndex());
                PartitionImage now = controller.image().topics().partition(topic.topicId(),
                        proposal.partitionIndex());
                if (was != null && proposal.partitionEpoch() < was.partitionEpoch()
                        && !Objects.equals(was, now))
                    throw new AssertionError("the outdated proposal " + proposal + " has changed " + was);
            }
        }
        return response;
    }

    /** Checks that each follower that a leader proposes to add has the records from before the leader's epoch. */
    static void checkJoiners(ClusterBroker.Incarnation leader, AlterPartitionRequestData request) {
        for (SimulatedPartition partition : leader.broker().world.partitions) {
            request.topics().stream().filter(topic -> topic.topicId().equals(partition.id().topicId()))
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(proposal -> proposal.partitionIndex() == partition.id().partition())
                    .forEach(proposal -> checkJoiners(leader, partition, proposal));
        }
    }

    private static void checkJoiners(ClusterBroker.Incarnation leader, SimulatedPartition partition,
            PartitionData proposal) {
        Partition led = replicaInEpoch(leader, partition, proposal.leaderEpoch());
        if (led == null || proposal.leaderEpoch() == 0)
            return;
        long epochStart = led.log().endOffsetForEpoch(proposal.leaderEpoch() - 1).endOffset();
        for (BrokerState member : proposal.newIsrWithEpochs()) {
            ClusterBroker.Incarnation follower = leader.broker().world.broker(member.brokerId())
                    .incarnation();
            if (follower == null || follower.epoch() != member.brokerEpoch()
                    || Objects.requireNonNull(led.registration()).isr().contains(member.brokerId()))
                continue;
            Partition copy = replicaInEpoch(follower, partition, proposal.leaderEpoch());
            if (copy != null && copy.log().logEndOffset() < epochStart)
                throw new AssertionError(follower + " is to join the ISR of " + partition + " at offset "
                        + copy.log().logEndOffset() + ", and the leader's epoch begins at " + epochStart);
        }
    }

    private static @Nullable Partition replicaInEpoch(ClusterBroker.Incarnation process,
            SimulatedPartition partition, int leaderEpoch) {
        Partition here = process.readable(partition.id());
        PartitionRegistration known = here == null ? null : here.registration();
        return known != null && known.leaderEpoch() == leaderEpoch ? here : null;
    }
}
