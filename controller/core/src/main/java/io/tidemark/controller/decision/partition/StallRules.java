package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.StallVerdict.Reason;
import io.tidemark.controller.call.FailoverDelays;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.partition.StalledBrokerSweep.Successors;
import java.util.List;

/**
 * Decides whether a partition is better off without a stalled broker. {@link StalledBrokerSweep} acts on the result, and
 * operators are shown it. For one image; not thread-safe.
 */
public final class StallRules {
    private final int brokerId;
    private final PartitionDecisions partitions;
    private final FailoverDelays delays;

    public StallRules(int brokerId, ClusterImage image, DecisionContext context, FailoverDelays delays) {
        this(brokerId, new PartitionDecisions(image, context), delays);
    }

    StallRules(int brokerId, PartitionDecisions partitions, FailoverDelays delays) {
        this.brokerId = brokerId;
        this.partitions = partitions;
        this.delays = delays;
    }

    /** Returns {@code MOVING} if the broker can be replaced, and otherwise the first reason against that. */
    public Reason judge(Successors successors, TopicImage topic, PartitionImage partition) {
        if (partition.isr().size() == 1)
            return Reason.ONLY_IN_SYNC_REPLICA;
        if (partition.leader() == brokerId && delays.ofTopic(topic.name()) > successors.expiredDelayMs())
            return Reason.DELAYED;
        List<Integer> working = working(successors, partition);
        if (working.isEmpty())
            return Reason.NO_WORKING_REPLICA;
        if (working.stream().noneMatch(successors.better()::contains))
            return Reason.OTHERS_SLOW;
        return successors.isLasting() || areEnough(working, topic, partition) ? Reason.MOVING
                : Reason.TOO_FEW_REPLICAS;
    }

    /** Returns the members of the ISR that have worked during the stall and may lead. */
    List<Integer> working(Successors successors, PartitionImage partition) {
        return partition.isr().toList().stream().filter(
                id -> successors.working().contains(id) && partitions.eligibility().mayLead(partition, id))
                .toList();
    }

    boolean areEnough(List<Integer> working, TopicImage topic, PartitionImage partition) {
        return working.size() >= partitions.minInsyncReplicas(topic, partition);
    }
}
