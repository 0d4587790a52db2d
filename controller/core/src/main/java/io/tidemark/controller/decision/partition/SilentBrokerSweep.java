package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Moves the leadership of a silent broker's partitions to other replicas, except where {@code leader.failover.delay.ms}
 * is not over. The broker stays unfenced, so no partition is left without a leader.
 */
public final class SilentBrokerSweep extends BrokerSweep {
    private final Set<Integer> responsive;
    private final Predicate<String> isDelayed;
    private int kept;

    /**
     * @param responsive the brokers whose heartbeats arrive
     * @param isDelayed whether the broker keeps a topic
     */
    public SilentBrokerSweep(int brokerId, long brokerEpoch, Set<Integer> responsive,
            Predicate<String> isDelayed) {
        super(brokerId, brokerEpoch);
        this.responsive = responsive;
        this.isDelayed = isDelayed;
    }

    @Override
    protected List<MetadataRecord> advance(ClusterImage image, BrokerImage broker, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        return walk.step(image.topics(), context, (topic, partition, was) -> {
            if (!was.isr().contains(brokerId))
                return null;
            if (was.leader() == brokerId && isDelayed.test(topic.name())) {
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

    /** Returns how many partitions the broker has kept for their delays. */
    public int kept() {
        return kept;
    }

    @Override
    public String toString() {
        return "moving leaders away from the silent broker " + brokerId;
    }
}
