package io.tidemark.controller.decision.partition;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.stream.IntStream;

/**
 * Finds the new leaders that may lack acknowledged records: rows 5 and 6 of the elections in this package.
 *
 * @param change that of one decision: several at once would hide who was in sync in between
 * @param config that of the controller that made the decision
 */
public record UncleanElections(ClusterDelta change, NodeConfig config) {
    /** Returns the partitions of a changed topic that got such a leader. */
    public IntStream of(TopicDelta topic) {
        return topic.changedPartitions().filter(number -> {
            PartitionImage before = topic.before(number);
            PartitionImage after = topic.after(number);
            return before != null && after != null && isOutsider(before, after.leader())
                    && (before.hasLeader() ? allowsThem(topic) && !isHandover(before, after)
                            : !hadEligibleCandidate(before));
        });
    }

    private static boolean isOutsider(PartitionImage before, int leader) {
        return leader != PartitionImage.NO_LEADER && leader != before.leader()
                && !before.isr().contains(leader) && !before.eligibleLeaderReplicas().contains(leader);
    }

    /** Returns whether an eligible replica could have led. Another is then elected only for having more records. */
    private boolean hadEligibleCandidate(PartitionImage before) {
        return before.eligibleLeaderReplicas().stream().anyMatch(id -> {
            BrokerImage broker = change.after().brokers().broker(id);
            return broker != null && broker.canLead() && ReplicaEligibility.isOnline(before, id, broker);
        });
    }

    /** Where they are not allowed, only a partition without a leader gets one, from an operator. */
    private boolean allowsThem(TopicDelta topic) {
        TopicImage before = topic.before();
        return before != null && new TopicReplicationConfig.ByTopic(change.before(), config).of(before)
                .allowUncleanElection();
    }

    /**
     * Returns whether the old leader proposed an ISR with the new one, which was elected at once. Either that ended a
     * reassignment, or the old leader shuts down and is eligible still; after an unclean election no replica is.
     */
    private static boolean isHandover(PartitionImage before, PartitionImage after) {
        return after.eligibleLeaderReplicas().contains(before.leader())
                || (before.isReassigning() && !after.isReassigning()
                        && after.replicas().containsAll(before.addingReplicas())
                        && !after.replicas().containsAny(before.removingReplicas()));
    }
}
