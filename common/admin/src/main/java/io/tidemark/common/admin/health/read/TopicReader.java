package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.health.ObservedPartition;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListPartitionReassignmentsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** Reads partitions and {@code min.insync.replicas}. */
final class TopicReader {
    /** The maximum number of topics whose configs are read; a response has dozens of entries for each. */
    static final int MAX_CONFIGS = 2_000;
    private static final int CONFIGS_PER_REQUEST = 250;

    private static final String UNKNOWN_REASSIGNMENTS = "Which partitions are being reassigned is unknown: ";

    private final ClusterClient clusterClient;
    private final List<String> unread;

    /** @param unread receives a sentence for what could not be read */
    TopicReader(ClusterClient clusterClient, List<String> unread) {
        this.clusterClient = clusterClient;
        this.unread = unread;
    }

    /** The partitions of topics, or of all if null, ordered by name and number; topics that do not exist are skipped. */
    List<ObservedPartition> partitions(@Nullable Collection<String> topics, ObservedQuorum quorum)
            throws CommandException {
        Collection<String> names = topics != null ? topics
                : clusterClient.await(clusterClient.admin().listTopics(
                        new ListTopicsOptions().listInternal(true)
                                .timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS))
                        .names());
        if (names.isEmpty())
            return List.of();
        List<ObservedPartition> partitions = new ArrayList<>();
        new TreeMap<>(clusterClient.existingTopics(names, ClusterReader.RESPONSE_TIMEOUT_MS)).forEach(
                (name, topic) -> topic.partitions().forEach(each -> partitions.add(partition(name, each))));
        return partitions.stream().allMatch(ObservedPartition::isInSync) ? partitions
                : withoutCopies(partitions, quorum);
    }

    /** Leaves out replicas that a reassignment is still creating: their partitions lack nothing meanwhile. */
    private List<ObservedPartition> withoutCopies(List<ObservedPartition> partitions, ObservedQuorum quorum) {
        if (quorum.isSilent()) {
            unread.add(UNKNOWN_REASSIGNMENTS + "no active controller answers.");
            return partitions;
        }
        Map<TopicPartition, PartitionReassignment> reassignments;
        try {
            reassignments = clusterClient.await(clusterClient.admin().listPartitionReassignments(
                    new ListPartitionReassignmentsOptions().timeoutMs(ClusterReader.CONTROLLER_TIMEOUT_MS))
                    .reassignments());
        } catch (CommandException e) {
            unread.add(UNKNOWN_REASSIGNMENTS + e.getMessage() + ".");
            return partitions;
        }
        return partitions.stream().map(each -> {
            PartitionReassignment ongoing = reassignments
                    .get(new TopicPartition(each.topic(), each.partition()));
            return ongoing == null ? each : each.without(ongoing.addingReplicas());
        }).toList();
    }

    private static ObservedPartition partition(String topic, TopicPartitionInfo info) {
        return new ObservedPartition(topic, info.partition(),
                TopicPartitions.hasLeader(info) ? info.leader().id() : ObservedPartition.NO_LEADER,
                BrokerIdList.of(info.replicas()), BrokerIdList.of(info.isr()));
    }

    /** {@code min.insync.replicas} by topic, of those with the fewest replicas in sync if there are too many. */
    Map<String, Integer> minInsyncReplicas(List<ObservedPartition> partitions) {
        Map<String, Integer> fewestInSync = new HashMap<>();
        partitions.forEach(each -> fewestInSync.merge(each.topic(), each.isr().size(), Math::min));
        List<ConfigResource> resources = fewestInSync.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue()
                        .thenComparing(Comparator.comparing(Map.Entry::getKey)))
                .limit(MAX_CONFIGS).map(each -> new ConfigResource(ConfigResource.Type.TOPIC, each.getKey()))
                .toList();
        if (resources.size() < fewestInSync.size())
            unread.add("min.insync.replicas is unknown for "
                    + ConsoleText.count(fewestInSync.size() - resources.size(), "topic")
                    + " of those with the most replicas in sync.");
        Map<String, Integer> required = new HashMap<>();
        if (resources.isEmpty())
            return required;
        try {
            for (List<ConfigResource> part : resources.stream()
                    .gather(Gatherers.windowFixed(CONFIGS_PER_REQUEST)).toList())
                clusterClient.await(clusterClient.admin().describeConfigs(part,
                        new DescribeConfigsOptions().timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS)).all())
                        .forEach((resource, config) -> put(required, resource.name(), config));
        } catch (CommandException e) {
            unread.add("min.insync.replicas is unknown: " + e.getMessage() + ".");
        }
        return required;
    }

    private static void put(Map<String, Integer> required, String topic, Config config) {
        ConfigEntry entry = config.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
        if (entry != null && entry.value() != null)
            required.put(topic, Integer.parseInt(entry.value()));
    }
}
