package io.tidemark.common.admin.health;

import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.UnprotectedTopic;
import io.tidemark.common.status.WritersPart;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives one notice about all replicated topics whose writers use acks 0 or 1, and that no setting protects. */
final class AcksFindings {
    static final String ALL_ACKS = "min.acks=all";

    /** With the default session, a leader is then replaced after about nine seconds, as in Kafka. */
    private static final String DELAY = "leader.failover.delay.ms=7000";

    private AcksFindings() {}

    /** The notice about the topics that were read, if any. */
    static List<HealthFinding> of(ObservedCluster cluster) {
        Set<String> reported = cluster.nodes().stream()
                .flatMap(each -> each.part(WritersPart.class).getUnprotectedTopicsList().stream())
                .map(UnprotectedTopic::getTopic).collect(Collectors.toSet());
        List<String> topics = cluster.partitions().stream().map(ObservedPartition::topic)
                .filter(reported::contains).distinct().toList();
        if (topics.isEmpty())
            return List.of();
        boolean isCut = cluster.nodes().stream().anyMatch(each -> each.part(WritersPart.class)
                .getUnprotectedTopicsCount() >= NodeStatusApi.MAX_UNPROTECTED_TOPICS);
        String names = topics.size() == 1 ? "Topic " + topics.getFirst() + " has"
                : (isCut ? "At least " : "") + PartitionNames.ofNames(topics).counted("topic") + " have";
        return List.of(new HealthFinding("weakAcks", Severity.NOTICE, Subject.CLUSTER, null,
                names + " recently got writes with acks 0 or 1.",
                "With min.acks below all, a change of leader loses such records if they are not yet replicated. A "
                        + "silent or stalled leader is replaced after about 2 s.",
                "To treat those writes as acks=all, as is the default, run %s. To wait as long as Kafka for a leader, run %s."
                        .formatted(command(topics, ALL_ACKS), command(topics, DELAY))));
    }

    /** Returns the quoted command that applies a setting to one topic, or with a placeholder for several. */
    static String command(List<String> topics, String setting) {
        return "'tidemark configs set --topic %s %s'"
                .formatted(topics.size() == 1 ? topics.getFirst() : "TOPIC", setting);
    }
}
