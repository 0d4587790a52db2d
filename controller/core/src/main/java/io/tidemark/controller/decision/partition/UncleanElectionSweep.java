package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * Elects a leader for each partition that has none, after unclean.leader.election.enable was set for a topic, or for
 * all: where the configuration now allows it, a replica that may lack acknowledged records. It also ends
 * the elections that have waited for reports of log ends.
 */
public final class UncleanElectionSweep implements Sweep {
    private final Optional<Uuid> onlyTopic;
    private final PartitionWalk walk;

    private UncleanElectionSweep(Optional<Uuid> onlyTopic, PartitionWalk walk) {
        this.onlyTopic = onlyTopic;
        this.walk = walk;
    }

    /** Creates a sweep over one topic. */
    public static UncleanElectionSweep ofTopic(Uuid topicId) {
        return new UncleanElectionSweep(Optional.of(topicId), PartitionWalk.of(topicId));
    }

    /** Creates a sweep over all topics. */
    public static UncleanElectionSweep ofAllTopics() {
        return new UncleanElectionSweep(Optional.empty(), new PartitionWalk());
    }

    @Override
    public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
        PartitionDecisions partitions = new PartitionDecisions(image, context);
        return walk.stepWithoutLeader(image.topics(), context,
                (topic, partition, was) -> partitions.record(topic, partition, was,
                        RequestedChange.none(was)));
    }

    @Override
    public boolean isDone() {
        return walk.isAtEnd();
    }

    @Override
    public String toString() {
        return "electing leaders uncleanly "
                + onlyTopic.map(id -> "for topic " + id).orElse("for all topics");
    }
}
