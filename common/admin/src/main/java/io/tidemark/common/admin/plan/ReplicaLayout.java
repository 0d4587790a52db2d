package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The registered brokers and the replicas of all partitions. Replicas may lie on brokers that are no longer registered.
 * Immutable.
 */
public final class ReplicaLayout {
    private final SortedMap<Integer, LayoutBroker> brokers = new TreeMap<>();
    private final Map<TopicPartition, LayoutPartition> partitions = new LinkedHashMap<>();

    public ReplicaLayout(Collection<LayoutBroker> brokers, Collection<LayoutPartition> partitions) {
        brokers.forEach(each -> this.brokers.put(each.id(), each));
        partitions.stream().sorted(Comparator.comparing(LayoutPartition::id, TopicPartitions.BY_NAME))
                .forEach(each -> this.partitions.put(each.id(), each));
    }

    /** The registered brokers, ordered by id. */
    public List<LayoutBroker> brokers() {
        return List.copyOf(brokers.values());
    }

    /** The broker with that id; null if none is registered. */
    public @Nullable LayoutBroker broker(int id) {
        return brokers.get(id);
    }

    /** All partitions, ordered by topic and number. */
    public List<LayoutPartition> partitions() {
        return List.copyOf(partitions.values());
    }

    /** The ids of the brokers that are alive. */
    public Set<Integer> running() {
        return brokers.values().stream().filter(LayoutBroker::isRunning).map(LayoutBroker::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The ids of the brokers that a plan may choose for replicas. */
    public Set<Integer> receivers() {
        return brokers.values().stream().filter(LayoutBroker::isReceiver).map(LayoutBroker::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The ids of all brokers: registered ones, and others that partitions name as replicas. */
    public Set<Integer> brokerIds() {
        Set<Integer> ids = new TreeSet<>(brokers.keySet());
        partitions.values().forEach(each -> ids.addAll(each.replicas()));
        return ids;
    }

    /** The partition with that name; null if there is none. */
    public @Nullable LayoutPartition partition(TopicPartition id) {
        return partitions.get(id);
    }

    /** Checks the brokers that a command line names. */
    public void requireKnown(Set<Integer> ids) throws CommandException {
        for (int id : ids) {
            if (!brokerIds().contains(id))
                throw new CommandException(
                        "There is no broker " + id + "; 'tidemark brokers list' lists them");
        }
    }

    /** Checks the topics that a command line or a file names. */
    public void requireTopics(Collection<String> topics, ClusterClient client) throws CommandException {
        Set<String> known = partitions.keySet().stream().map(TopicPartition::topic)
                .collect(Collectors.toSet());
        for (String topic : topics) {
            if (!known.contains(topic))
                throw client.missingTopic(topic);
        }
    }

    /** Returns the replica that leads as long as all running ones are in sync. */
    Optional<Integer> firstRunning(List<Integer> replicas) {
        return replicas.stream().map(this::broker).filter(Objects::nonNull).filter(LayoutBroker::isRunning)
                .map(LayoutBroker::id).findFirst();
    }
}
