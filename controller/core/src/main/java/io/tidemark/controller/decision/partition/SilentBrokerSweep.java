package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.BrokersImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Set;

/**
 * Moves the leadership of a silent broker's partitions to other replicas, except for those of {@linkplain
 * BrokersImage#isAsyncTopic async topics}: it may have acknowledged records of those that no other replica has. The broker
 * stays unfenced, so no partition is left without a leader.
 */
public final class SilentBrokerSweep extends BrokerSweep {
    private final Set<Integer> responsive;
    private int kept;

    /** @param responsive the brokers whose heartbeats arrive */
    public SilentBrokerSweep(int brokerId, long brokerEpoch, Set<Integer> responsive) {
        super(brokerId, brokerEpoch);
        this.responsive = responsive;
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        return walk.step(image.topics(), context, (topic, partition, was) -> {
            if (!was.isr().contains(brokerId))
                return null;
            if (was.leader() == brokerId && image.brokers().isAsyncTopic(topic.id())) {
                kept++;
                return null;
            }
            BrokerIds isr = nextIsr(was, partitions.eligibility());
            return isr.equals(was.isr()) ? null
                    : partitions.record(topic, partition, was, RequestedChange.none(was).withIsr(isr));
        });
    }

    private BrokerIds nextIsr(PartitionImage was, ReplicaEligibility eligibility) {
        // A leader removes a silent follower itself only when writers wait for it, and late on a busy machine.
        if (was.leader() != brokerId)
            return responsive.contains(was.leader()) ? was.isr().minus(brokerId) : was.isr();
        List<Integer> successors = was.isr().toList().stream()
                .filter(id -> responsive.contains(id) && eligibility.mayLead(was, id)).toList();
        return successors.isEmpty() ? was.isr() : BrokerIds.copyOf(successors);
    }

    /** Returns how many partitions of async topics the broker still leads. */
    public int kept() {
        return kept;
    }

    @Override
    public String toString() {
        return "moving leaders away from the silent broker " + brokerId;
    }
}
