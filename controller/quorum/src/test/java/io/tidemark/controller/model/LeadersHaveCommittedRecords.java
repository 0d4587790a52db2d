package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * A new leader was in sync, or eligible (KIP-966), or proposed by the leader before it, or it was the last known leader
 * while no replica was in sync or eligible, or all such replicas had registered after an unclean stop or were
 * unregistered; unless the topic or an operator allowed an unclean election.
 */
final class LeadersHaveCommittedRecords implements Invariant {
    private static final String ALLOWED = "unclean.leader.election.enable";

    /** Topics for which an operator requested an unclean election at any time. */
    private final Set<String> asked;

    /**
     * The ISRs that leaders proposed: when a reassignment or the leader's process ends, one of these may be elected.
     */
    private final ProposedIsrs proposedIsrs;

    /** Brokers whose process did not follow a clean stop, or that were unregistered. */
    private final IntPredicate mayLackRecords;

    LeadersHaveCommittedRecords(Set<String> asked, ProposedIsrs proposedIsrs, IntPredicate mayLackRecords) {
        this.asked = asked;
        this.proposedIsrs = proposedIsrs;
        this.mayLackRecords = mayLackRecords;
    }

    @Override
    public void check(ReplayedEntry replayedEntry) {
        for (ReplayedEntry.Partition each : replayedEntry.partitions()) {
            PartitionImage was = each.before();
            PartitionImage is = each.after();
            if (was == null || !is.hasLeader() || is.leader() == was.leader())
                continue;
            boolean noneHadAll = was.isr().stream().allMatch(mayLackRecords)
                    && was.eligibleLeaderReplicas().stream().allMatch(mayLackRecords);
            boolean clean = was.isr().contains(is.leader())
                    || was.eligibleLeaderReplicas().contains(is.leader())
                    || (noneHadAll && was.lastKnownLeader() == is.leader())
                    || !proposedIsrs.epochs(each, is.leader()).isEmpty();
            ReplayedEntry.require(
                    clean || asked.contains(each.topic()) || isAllowed(replayedEntry.after(), each.topic()),
                    "it may lack records that were acknowledged: %s", each);
        }
    }

    private static boolean isAllowed(ClusterImage image, String topic) {
        String ofTopic = image.configs().of(ConfigResource.topic(topic)).value(ALLOWED);
        String ofAll = image.configs().of(ConfigResource.CLUSTER_DEFAULT).value(ALLOWED);
        return "true".equals(ofTopic == null ? ofAll : ofTopic);
    }
}
