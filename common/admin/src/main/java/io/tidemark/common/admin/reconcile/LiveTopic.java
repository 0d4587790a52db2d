package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.reconcile.OwnSettings.Unreadable;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.id.RegistryTopic;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * A topic as the cluster has it.
 *
 * @param replicaCounts those of its partitions; for one that is being reassigned, the number that it will have
 * @param config its own settings
 */
record LiveTopic(TopicDescription description, SortedSet<Integer> replicaCounts, Map<String, String> config) {
    String name() {
        return description.name();
    }

    int partitions() {
        return description.partitions().size();
    }

    /** Returns whether the cluster creates and configures a topic itself. */
    static boolean isOfCluster(String name) {
        return InternalTopics.isInternal(name) || name.equals(RegistryTopic.NAME)
                || AutomaticLetterTopic.parse(name).isPresent();
    }

    /** Returns those of the topics that exist and can be read, by their names. */
    static Map<String, LiveTopic> read(ClusterClient cluster, Collection<String> names, Unreadable unreadable)
            throws CommandException {
        Map<String, TopicDescription> described = new HashMap<>();
        for (List<String> batch : names.stream().gather(Gatherers.windowFixed(Step.BATCH_WEIGHT)).toList()) {
            Map<String, KafkaFuture<TopicDescription>> results = cluster.admin().describeTopics(batch)
                    .topicNameValues();
            for (String name : batch) {
                try {
                    cluster.awaitUnless(UnknownTopicOrPartitionException.class,
                            requireNonNull(results.get(name)))
                            .ifPresent(each -> described.put(name, each));
                } catch (CommandException e) {
                    unreadable.accept(name, Step.ofOneResource(e, "Describe on it"));
                }
            }
        }
        Map<TopicPartition, PartitionReassignment> moving = described.isEmpty() ? Map.of()
                : cluster.awaitUnless(AuthorizationException.class,
                        cluster.admin().listPartitionReassignments().reassignments()).orElse(Map.of());
        Map<String, LiveTopic> topics = new TreeMap<>();
        OwnSettings.OF_TOPICS.read(cluster, described.keySet(), unreadable).forEach((name, config) -> {
            TopicDescription topic = requireNonNull(described.get(name));
            topics.put(name, new LiveTopic(topic, replicaCounts(topic, moving), config));
        });
        return topics;
    }

    private static SortedSet<Integer> replicaCounts(TopicDescription topic,
            Map<TopicPartition, PartitionReassignment> moving) {
        return topic.partitions().stream().map(each -> {
            PartitionReassignment move = moving.get(new TopicPartition(topic.name(), each.partition()));
            return move == null ? each.replicas().size()
                    : move.replicas().size() - move.removingReplicas().size();
        }).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns why a list of the topics may be incomplete. A cluster leaves out those that the caller may not describe.
     */
    static Optional<String> doubtAboutList(ClusterClient cluster) throws CommandException {
        Set<AclOperation> rights = cluster.await(cluster.admin()
                .describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations());
        return rights == null || !rights.contains(AclOperation.DESCRIBE)
                ? Optional.of(
                        "Without Describe on the cluster, it is unknown whether topics are hidden from you.")
                : HiddenTopics.read(cluster, false).notice();
    }
}
