package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerPlacements;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Where the replicas of a running cluster lie, with what the plan of a reassignment does not need.
 *
 * @param layout the brokers and the replicas
 * @param nodes the registered brokers as the cluster described them
 * @param topics the topics as the cluster described them
 * @param storage the log directories of the brokers that answered
 * @param reassignments the partitions that are being reassigned
 * @param placements the cordons
 */
public record ObservedLayout(ReplicaLayout layout, Collection<Node> nodes, List<TopicDescription> topics,
        Map<Integer, BrokerStorage> storage, Map<TopicPartition, PartitionReassignment> reassignments,
        BrokerPlacements placements) {
    /** Reads all topics, internal ones included. */
    public static ObservedLayout read(ClusterClient client) throws CommandException {
        Admin admin = client.admin();
        KafkaFuture<Collection<Node>> nodes = nodes(admin);
        KafkaFuture<Set<String>> names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names();
        KafkaFuture<Map<TopicPartition, PartitionReassignment>> moving = admin.listPartitionReassignments()
                .reassignments();
        Collection<Node> registered = client.await(nodes);
        BrokerPlacements placements = BrokerPlacements.read(client, registered);
        List<LayoutBroker> brokers = registered.stream()
                .map(each -> new LayoutBroker(each.id(), each.rack(), !each.isFenced(),
                        placements.get(each.id()).getCordoned()
                                && !placements.isBackFromMaintenance(each.id())))
                .toList();
        Collection<TopicDescription> topics = client.existingTopics(client.await(names), null).values();
        Map<Integer, BrokerStorage> storage = BrokerStorage.read(client,
                brokers.stream().filter(LayoutBroker::isRunning).map(LayoutBroker::id).toList());
        Map<TopicPartition, PartitionReassignment> reassignments = client.await(moving);
        return new ObservedLayout(
                new ReplicaLayout(brokers, partitions(topics, reassignments, largest(storage))),
                registered, List.copyOf(topics), storage, reassignments, placements);
    }

    /**
     * Returns the same without the reassignments of other topics, whose throttle and end are not the caller's concern.
     */
    public ObservedLayout withReassignmentsOf(Set<String> some) {
        Map<TopicPartition, PartitionReassignment> own = new HashMap<>(reassignments);
        own.keySet().removeIf(each -> !some.contains(each.topic()));
        return new ObservedLayout(layout, nodes, topics, storage, own, placements);
    }

    public HiddenTopics hiddenTopics() {
        return placements.hiddenTopics();
    }

    /** Fails if the client may not describe all topics, since a plan for the others would even out nothing. */
    public void requireAllTopics() throws CommandException {
        Optional<String> objection = hiddenTopics().objectionToPlan();
        if (objection.isPresent())
            throw new CommandException(objection.get());
    }

    /** Fails if a broker would keep replicas that no plan of this client can move. */
    public void requireAllReplicas(Collection<Integer> brokers) throws CommandException {
        for (int id : brokers) {
            int hidden = hiddenTopics().on(id).getReplicas();
            if (hidden > 0)
                throw new CommandException(
                        "Broker %d holds %s of topics that you may not describe; drain it as a user who may"
                                .formatted(id, ConsoleText.count(hidden, "replica")));
        }
    }

    /** Returns how many of a broker's replicas belong to topics that the client may not describe. */
    public long hiddenReplicas(int broker) {
        if (!hiddenTopics().isEmpty())
            return hiddenTopics().on(broker).getReplicas();
        // Brokers of the previous release do not count hidden topics.
        long visible = topics.stream().flatMap(each -> each.partitions().stream())
                .flatMap(each -> each.replicas().stream())
                .filter(each -> each.id() == broker).count();
        return Math.max(0, placements.get(broker).getReplicas() - visible);
    }

    /** Reads the registered brokers, including those that are not alive. */
    public static KafkaFuture<Collection<Node>> nodes(Admin admin) {
        return admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes();
    }

    /** Returns the ids of the brokers that are not fenced. */
    public static List<Integer> running(ClusterClient client) throws CommandException {
        return client.await(nodes(client.admin())).stream().filter(each -> !each.isFenced()).map(Node::id)
                .toList();
    }

    /** Returns the size of the largest replica of each partition. */
    public static Map<TopicPartition, Long> largest(Map<Integer, BrokerStorage> storage) {
        Map<TopicPartition, Long> sizes = new HashMap<>();
        storage.values().forEach(
                broker -> broker.sizes()
                        .forEach((partition, size) -> sizes.merge(partition, size, Math::max)));
        return sizes;
    }

    private static List<LayoutPartition> partitions(Collection<TopicDescription> topics,
            Map<TopicPartition, PartitionReassignment> reassignments, Map<TopicPartition, Long> sizes) {
        List<LayoutPartition> partitions = new ArrayList<>();
        for (TopicDescription topic : topics) {
            for (TopicPartitionInfo info : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), info.partition());
                PartitionReassignment moving = reassignments.get(id);
                List<Integer> replicas = info.replicas().stream().map(Node::id)
                        .filter(each -> moving == null || !moving.removingReplicas().contains(each)).toList();
                partitions.add(new LayoutPartition(id, replicas, sizes.getOrDefault(id, 0L)));
            }
        }
        return partitions;
    }
}
