package io.tidemark.common.admin.health;

import io.tidemark.common.config.InternalTopics;
import java.util.List;

/** Reports topics with a single replica in a cluster that has brokers for more. */
final class SingleCopyFindings {
    /** The most topics that the remedy's command names. The next status names the next ones. */
    private static final int MAX_TOPICS_IN_COMMAND = 20;

    private SingleCopyFindings() {}

    /** {@link InternalTopicFindings} reports the cluster's own topics. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        int factor = InternalTopics.defaultFactor(cluster.nodes().size() - cluster.cordoned().size());
        List<String> topics = cluster.partitions().stream().filter(each -> each.replicas().size() == 1)
                .map(ObservedPartition::topic).distinct().filter(each -> !InternalTopics.NAMES.contains(each))
                .toList();
        if (factor == 1 || topics.isEmpty())
            return List.of();
        List<String> first = topics.stream().limit(MAX_TOPICS_IN_COMMAND).toList();
        return List.of(new HealthFinding("singleCopy", Severity.NOTICE, Subject.CLUSTER, null,
                PartitionNames.ofNames(topics).counted("topic") + (topics.size() == 1 ? " has" : " have")
                        + " only one replica.",
                "The loss of one disk loses acknowledged records for good, and each restart of a broker stops"
                        + " its partitions.",
                "Run 'tidemark reassign run --topics %s --replicas %d --throttle 50MB'%s.".formatted(
                        String.join(",", first), factor,
                        first.size() < topics.size() ? ", and then the same for the others" : "")));
    }
}
