package io.tidemark.broker.group.topology;

import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse.Status;
import org.jspecify.annotations.Nullable;

/**
 * An application in a cluster: the partitions that its topics have, or should have.
 *
 * @param partitions the number of partitions of each topic; empty if they cannot be determined
 * @param missing internal topics that must be created
 * @param problem why there are no tasks yet; null if there are
 */
public record TopologyPlan(StreamsTopology topology, Map<String, Integer> partitions,
        List<InternalTopic> missing, @Nullable Problem problem) {
    /** How many topics a sentence names. */
    private static final int NAMED_TOPICS = 3;

    /** Why an application cannot work; the client shows it. */
    public record Problem(Status status, String detail) {}

    /** Plans an application for the topics of a cluster. */
    public static TopologyPlan of(StreamsTopology topology, TopicsImage topics) {
        Map<String, Integer> sources = new HashMap<>();
        List<String> unknown = topology.subtopologies().stream().flatMap(each -> each.sourceTopics().stream())
                .distinct().filter(each -> isMissing(each, topics, sources)).sorted().toList();
        if (!unknown.isEmpty())
            return impossible(topology, Status.MISSING_SOURCE_TOPICS,
                    "Source topics " + named(unknown) + " are missing.");
        PartitionCounts.Result decided = PartitionCounts.of(topology, sources);
        if (decided.problem() != null)
            return impossible(topology, Status.INCORRECTLY_PARTITIONED_TOPICS, decided.problem());
        return compared(topology, decided.counts(), topics);
    }

    private static boolean isMissing(String name, TopicsImage topics, Map<String, Integer> counts) {
        TopicImage topic = topics.topic(name);
        if (topic != null)
            counts.put(name, topic.partitions().size());
        return topic == null;
    }

    private static TopologyPlan impossible(StreamsTopology topology, Status status, String detail) {
        return new TopologyPlan(topology, Map.of(), List.of(), new Problem(status, detail));
    }

    /** Compares the internal topics that there should be with those that there are. */
    private static TopologyPlan compared(StreamsTopology topology, Map<String, Integer> counts,
            TopicsImage topics) {
        SortedMap<String, InternalTopic> missing = new TreeMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            for (InternalTopic each : subtopology.internalTopics()) {
                int wanted = counts.getOrDefault(each.name(), 0);
                TopicImage known = topics.topic(each.name());
                if (known == null)
                    missing.put(each.name(), each.withPartitions(wanted));
                else if (known.partitions().size() != wanted)
                    return impossible(topology, Status.INCORRECTLY_PARTITIONED_TOPICS,
                            "Internal topic " + each.name() + " has " + known.partitions().size()
                                    + " partitions, but needs " + wanted + ".");
            }
        }
        return new TopologyPlan(topology, counts, List.copyOf(missing.values()),
                missing.isEmpty() ? null
                        : new Problem(Status.MISSING_INTERNAL_TOPICS,
                                "Internal topics " + named(missing.keySet()) + " are missing."));
    }

    private static String named(Collection<String> topics) {
        String some = topics.stream().limit(NAMED_TOPICS).collect(Collectors.joining(", "));
        return topics.size() <= NAMED_TOPICS ? some
                : some + " and " + (topics.size() - NAMED_TOPICS) + " more";
    }

    /** Whether all topics are there, so that members can get tasks. */
    public boolean isReady() {
        return problem == null;
    }

    /** The number of tasks of a subtopology: as many as the largest topic has that it reads. */
    public int tasks(Subtopology subtopology) {
        return subtopology.inputs().stream().mapToInt(each -> partitions.getOrDefault(each, 0)).max()
                .orElse(0);
    }
}
