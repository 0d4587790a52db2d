package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.DecisionContext;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The elections of one {@link ElectLeaders} request. Not thread-safe. */
final class Elections {
    private final ClusterImage image;
    private final ElectionType type;
    private final PartitionDecisions partitions;
    private final NamedPartitions elected = new NamedPartitions();
    private final List<MetadataRecord> records = new ArrayList<>();
    private int failures;
    private boolean exhausted;

    Elections(ClusterImage image, DecisionContext context, ElectionType type) {
        this.image = image;
        this.type = type;
        partitions = new PartitionDecisions(image, context);
    }

    List<MetadataRecord> records() {
        return records;
    }

    /** Returns whether an election was refused because of the limit. */
    boolean isExhausted() {
        return exhausted;
    }

    /**
     * Elects a leader for one partition.
     *
     * @param topic null if there is no topic of that name
     */
    PartitionResult elect(@Nullable TopicImage topic, String name, int partition) {
        PartitionImage was = topic == null ? null : image.topics().partition(topic.id(), partition);
        if (topic == null || was == null)
            return result(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION,
                    topic == null ? "Unknown topic " + name + "."
                            : "Topic " + name + " has no partition " + partition + ".");
        return elect(topic, partition, was);
    }

    /** Elects a leader for each partition of a topic that needs one; the result has only these. */
    List<PartitionResult> electAll(TopicImage topic) {
        List<PartitionResult> results = new ArrayList<>();
        for (int i = 0; i < topic.partitions().size() && !exhausted; i++) {
            PartitionImage was = topic.partitions().get(i);
            if (isNeeded(was) && (isPossible(was) || failures++ < ElectLeaders.MAX_ELECTIONS))
                results.add(elect(topic, i, was));
        }
        return results;
    }

    private PartitionResult elect(TopicImage topic, int partition, PartitionImage was) {
        if (!isNeeded(was) || elected.contains(topic.id(), partition))
            return result(partition, Errors.ELECTION_NOT_NEEDED,
                    type == ElectionType.PREFERRED ? "The preferred replica is already the leader."
                            : "The partition already has a leader.");
        if (!isPossible(was))
            return impossible(partition, was);
        RequestedChange requested = RequestedChange.none(was);
        PartitionDecisions.Change change = partitions.decide(topic, partition, was,
                type == ElectionType.PREFERRED ? requested.withPreferredLeader()
                        : requested.withUncleanLeader());
        if (change.state().leader() == PartitionImage.NO_LEADER || change.record().isEmpty())
            return impossible(partition, was);
        exhausted = records.size() >= ElectLeaders.MAX_ELECTIONS;
        if (exhausted)
            return result(partition, Errors.POLICY_VIOLATION, "One request may elect "
                    + ElectLeaders.MAX_ELECTIONS + " leaders at most: send the rest in another request.");
        elected.add(topic.id(), partition);
        records.add(change.record().get());
        return result(partition, Errors.NONE, null);
    }

    private boolean isNeeded(PartitionImage was) {
        return type == ElectionType.PREFERRED ? was.leader() != was.preferredLeader() : !was.hasLeader();
    }

    /** Checks quickly whether any replica can be elected, since that may fail for very many partitions. */
    private boolean isPossible(PartitionImage was) {
        if (type == ElectionType.PREFERRED)
            return was.isr().contains(was.preferredLeader())
                    && partitions.eligibility().mayLead(was, was.preferredLeader());
        return was.replicas().stream().anyMatch(id -> partitions.eligibility().mayLead(was, id));
    }

    private PartitionResult impossible(int partition, PartitionImage was) {
        return type == ElectionType.PREFERRED
                ? result(partition, Errors.PREFERRED_LEADER_NOT_AVAILABLE,
                        "The preferred leader, broker " + was.preferredLeader()
                                + ", is not in sync, is damaged or on a full disk, or is not eligible.")
                : result(partition, Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                        "No replica is eligible: all are fenced, shutting down, or in a failed log directory.");
    }

    private static PartitionResult result(int partition, Errors error, @Nullable String message) {
        return new PartitionResult()
                .setPartitionId(partition)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
