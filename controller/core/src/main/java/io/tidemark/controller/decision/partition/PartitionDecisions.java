package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.ReportedLogEnds;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the rules to the partitions of one image, for one decision or one step. Not thread-safe. */
final class PartitionDecisions {
    private final ClusterImage image;
    private final ReportedLogEnds logEnds;
    private final ReplicaEligibility eligibility;
    private final TopicReplicationConfig.ByTopic configs;

    PartitionDecisions(ClusterImage image, DecisionContext context) {
        this(image, context, ReplicaEligibility.of(image, context));
    }

    PartitionDecisions(ClusterImage image, DecisionContext context, ReplicaEligibility eligibility) {
        this.image = image;
        this.logEnds = context.reports().logEnds();
        this.eligibility = eligibility;
        configs = new TopicReplicationConfig.ByTopic(image, context.config());
    }

    ReplicaEligibility eligibility() {
        return eligibility;
    }

    int minInsyncReplicas(TopicImage topic, PartitionImage partition) {
        return configs.of(topic).minInsyncReplicas(Assignment.of(partition).originalReplicas().size());
    }

    /**
     * The change of one partition.
     *
     * @param state the next state
     * @param record the event; empty if nothing changes
     */
    record Change(PartitionState state, Optional<MetadataRecord> record) {}

    /** Returns the change of that partition. */
    Change decide(TopicImage topic, int partition, PartitionImage was, RequestedChange requested) {
        LongestLogElection longestLog = new LongestLogElection(image, eligibility, logEnds,
                new ReportedLogEnds.Election(topic.id(), partition, was.leaderEpoch()));
        PartitionState state = new PartitionRules(eligibility, configs.of(topic), longestLog).apply(was,
                requested);
        int emptied = requested.lostLog() ? requested.uncleanReplica() : PartitionImage.NO_LEADER;
        return new Change(state, state.toRecord(was, topic.id(), partition, emptied));
    }

    /** Returns the event of {@link #decide}, or null. */
    @Nullable
    MetadataRecord record(TopicImage topic, int partition, PartitionImage was, RequestedChange requested) {
        return decide(topic, partition, was, requested).record().orElse(null);
    }
}
