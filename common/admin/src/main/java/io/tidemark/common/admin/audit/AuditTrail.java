package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.ClusterLeaders;
import io.tidemark.common.admin.records.SearchBounds;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.audit.AuditTopic;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The audit trail of a cluster, as the client's user may read it. */
public final class AuditTrail {
    /** Says why {@link #open} has found nothing. */
    public static final String OFF = "The audit trail is off: the cluster has no topic " + AuditTopic.NAME
            + ". It needs audit.enable=true on all nodes, and after an upgrade 'tidemark features upgrade'";

    /**
     * The bounds of an answer.
     *
     * @param maxChars of the JSON of its events, unless the newest one alone is larger
     * @param timeout after which the search ends with what it has found
     */
    public record Bounds(int maxEvents, int maxChars, Duration timeout) {}

    private final ClusterClient cluster;
    private final TopicDescription topic;

    private AuditTrail(ClusterClient cluster, TopicDescription topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /** Returns nothing if the cluster has no trail, and fails if the user may not know whether it has one. */
    public static Optional<AuditTrail> open(ClusterClient cluster) throws CommandException {
        return cluster.findTopic(AuditTopic.NAME, AclOperation.READ)
                .map(each -> new AuditTrail(cluster, each));
    }

    /**
     * Answers a question.
     *
     * @param times formats the milliseconds since 1970 for the answer's sentences, with a zone
     */
    public AuditAnswer ask(AuditQuestion question, Bounds bounds, LongFunction<String> times)
            throws CommandException {
        TrailRanges ranges = ranges(question.period(), bounds.timeout());
        NewestEvents found = new NewestEvents(bounds);
        Caveats caveats = new Caveats(times);
        TrailCoverage coverage = new TrailCoverage(ranges, question, caveats);
        // These come first, since the search may use up the time.
        coverage.checkReach();
        coverage.checkBrokers(cluster.brokers().stream().map(Node::id).sorted().toList());
        coverage.checkTopic(recordedOperations(question.topic()));
        new TrailSearch(question, found, caveats).run(ranges);
        return caveats.answer(found);
    }

    private TrailRanges ranges(AuditQuestion.Period period, Duration timeout) throws CommandException {
        ClusterLeaders leaders = new ClusterLeaders(cluster);
        SearchCursor whole = backTo(Position.End.EARLIEST);
        SearchCursor recent = period.since().isEmpty() ? whole
                : backTo(new Position.AtTime(
                        period.since().get().minus(TrailSearch.CLOCK_SKEW).toEpochMilli()));
        return new TrailRanges(leaders, recent, whole, leaders.monotonicMs() + timeout.toMillis());
    }

    private SearchCursor backTo(Position from) throws CommandException {
        return new SearchBounds(from, Position.End.LATEST, true, IsolationLevel.READ_UNCOMMITTED)
                .resolve(cluster, topic, TopicPartitions.of(topic), _ -> {});
    }

    /**
     * Returns null if there is no such topic, or the user may not see its configs. It provokes no refusal, which would be
     * an event about the topic in the next answer.
     */
    private @Nullable String recordedOperations(String name) throws CommandException {
        if (name.isEmpty() || !cluster.topicNames(true).contains(name))
            return null;
        Set<AclOperation> rights = cluster.await(cluster.admin()
                .describeTopics(List.of(name), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames()).values().iterator().next().authorizedOperations();
        if (rights == null || !rights.contains(AclOperation.DESCRIBE_CONFIGS))
            return null;
        ConfigEntry entry = cluster.config(ConfigResource.Type.TOPIC, name).get(TrailCoverage.OPERATIONS_KEY);
        return entry == null || entry.value() == null ? "" : entry.value();
    }
}
