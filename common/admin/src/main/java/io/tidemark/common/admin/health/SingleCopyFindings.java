package io.tidemark.common.admin.health;

import io.tidemark.common.config.InternalTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Reports topics in which an acknowledged record may be on one disk only, although the cluster has brokers for more. That
 * may be intended, so these are notices. {@link InternalTopicFindings} reports the cluster's own topics.
 */
final class SingleCopyFindings {
    /** The most topics that a remedy's command names. The next status names the next ones. */
    private static final int MAX_TOPICS_IN_COMMAND = 20;

    private SingleCopyFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        int factor = InternalTopics.defaultFactor(cluster.nodes().size() - cluster.cordoned().size());
        List<HealthFinding> findings = new ArrayList<>();
        List<String> single = topics(cluster, each -> each.replicas().size() == 1);
        if (factor > 1 && !single.isEmpty())
            findings.add(singleCopy(single, factor));
        // Partitions that are out of sync have findings of their own.
        Predicate<ObservedPartition> isLenient = each -> each.replicas().size() > 1
                && each.isr().size() == each.replicas().size()
                && Objects.equals(cluster.requiredInSync(each), 1);
        List<String> lenient = topics(cluster, isLenient);
        // On two brokers, a higher minimum would stop all writes at each restart.
        if (factor > 2 && !lenient.isEmpty())
            findings.add(singleAcknowledgement(lenient,
                    topics(cluster, isLenient.and(each -> each.replicas().size() == 2)), factor));
        return findings;
    }

    private static List<String> topics(ObservedCluster cluster, Predicate<ObservedPartition> isAffected) {
        return cluster.partitions().stream().filter(isAffected).map(ObservedPartition::topic).distinct()
                .filter(each -> !InternalTopics.NAMES.contains(each)).toList();
    }

    private static HealthFinding singleCopy(List<String> topics, int factor) {
        return new HealthFinding("singleCopy", Severity.NOTICE, Subject.CLUSTER, null,
                subject(topics) + " only one replica.",
                "The loss of one disk loses acknowledged records for good, and each restart of a broker stops"
                        + " its partitions.",
                addReplicas(topics, factor));
    }

    private static HealthFinding singleAcknowledgement(List<String> topics, List<String> withTwoReplicas,
            int factor) {
        return new HealthFinding("singleAcknowledgement", Severity.NOTICE, Subject.CLUSTER, null,
                subject(topics) + " min.insync.replicas=1.",
                "While the followers are out of sync, an acknowledged record is on one disk only.",
                withTwoReplicas.isEmpty()
                        ? "Set min.insync.replicas=2 with 'tidemark configs set', on the topics or for all brokers."
                        : addReplicas(withTwoReplicas, factor));
    }

    private static String subject(List<String> topics) {
        return PartitionNames.ofNames(topics).counted("topic") + (topics.size() == 1 ? " has" : " have");
    }

    private static String addReplicas(List<String> topics, int factor) {
        List<String> first = topics.stream().limit(MAX_TOPICS_IN_COMMAND).toList();
        return "Run 'tidemark reassign run --topics %s --replicas %d --throttle 50MB'%s.".formatted(
                String.join(",", first), factor,
                first.size() < topics.size() ? ", and then the same for the others" : "");
    }
}
