package io.tidemark.cli.kafka.topics;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Prints topics and partitions in the format of Kafka's {@code --describe}, which scripts parse: fields with their
 * names, separated by tabs, and a tab before each partition.
 *
 * @param filters the conditions for partitions; without any, all of them and their topics are shown
 * @param onlyWithOverrides whether to show the topics alone, and of them those with settings of their own
 */
record TopicDescriber(ClusterClient clusterClient, Set<PartitionFilter> filters, boolean onlyWithOverrides) {
    void print(Collection<TopicDescription> topics, PrintWriter out) throws CommandException {
        Map<String, Config> configs = configs(topics);
        Map<TopicPartition, PartitionReassignment> reassignments = new Reassignments(clusterClient)
                .of(TopicPartitions.byId(topics).keySet());
        Set<Integer> liveBrokers = filters.contains(PartitionFilter.UNAVAILABLE) ? liveBrokers() : Set.of();
        for (TopicDescription topic : topics.stream().sorted(Comparator.comparing(TopicDescription::name))
                .toList()) {
            Config config = Objects.requireNonNull(configs.get(topic.name()));
            int minIsr = Integer.parseInt(config.get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG).value());
            List<PartitionState> partitions = topic.partitions().stream()
                    .map(each -> new PartitionState(each,
                            reassignments.get(new TopicPartition(topic.name(), each.partition())), minIsr,
                            liveBrokers))
                    .toList();
            String overrides = overrides(config);
            if (filters.isEmpty() && !(onlyWithOverrides && overrides.isEmpty()))
                out.println(topicLine(topic, partitions.getFirst().replicationFactor(), overrides));
            if (!onlyWithOverrides)
                partitions.stream().filter(this::isShown)
                        .forEach(each -> out.println(partitionLine(topic.name(), each)));
        }
    }

    private boolean isShown(PartitionState partition) {
        return filters.isEmpty() || filters.stream().anyMatch(filter -> filter.matches(partition));
    }

    private Map<String, Config> configs(Collection<TopicDescription> topics) throws CommandException {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name())).toList();
        Map<String, Config> configs = new HashMap<>();
        clusterClient.await(clusterClient.admin().describeConfigs(resources).all())
                .forEach((resource, config) -> configs.put(resource.name(), config));
        return configs;
    }

    private Set<Integer> liveBrokers() throws CommandException {
        return clusterClient.brokers().stream().map(Node::id).collect(Collectors.toSet());
    }

    private static String overrides(Config config) {
        return config.entries().stream().filter(entry -> !entry.isDefault())
                .map(entry -> entry.name() + "=" + entry.value()).collect(Collectors.joining(","));
    }

    static String topicLine(TopicDescription topic, int replicationFactor, String overrides) {
        return ConsoleText.sanitize("Topic: " + topic.name()) + "\tTopicId: " + topic.topicId()
                + "\tPartitionCount: " + topic.partitions().size() + "\tReplicationFactor: "
                + replicationFactor
                + "\tConfigs: " + ConsoleText.sanitize(overrides);
    }

    static String partitionLine(String topic, PartitionState state) {
        TopicPartitionInfo partition = state.partition();
        PartitionReassignment reassignment = state.reassignment();
        return "\tTopic: " + ConsoleText.sanitize(topic) + "\tPartition: " + partition.partition()
                + "\tLeader: " + (state.hasLeader() ? partition.leader().idString() : "none")
                + "\tReplicas: " + ids(partition.replicas())
                + "\tIsr: " + ids(partition.isr())
                + (reassignment == null ? ""
                        : "\tAdding Replicas: " + BrokerIdList.text(reassignment.addingReplicas())
                                + "\tRemoving Replicas: "
                                + BrokerIdList.text(reassignment.removingReplicas()))
                + "\tElr: " + ids(partition.elr())
                + "\tLastKnownElr: " + ids(partition.lastKnownElr());
    }

    /** The ids with commas between; brokers that do not report eligible leader replicas have null. */
    private static String ids(@Nullable List<Node> nodes) {
        return nodes == null ? "N/A" : BrokerIdList.text(nodes.stream().map(Node::id).toList());
    }

    /** The conditions by which {@code --describe} selects partitions; it shows those that meet any of the chosen ones. */
    enum PartitionFilter {
        UNDER_REPLICATED("--under-replicated-partitions"), //
        UNAVAILABLE("--unavailable-partitions"), //
        UNDER_MIN_ISR("--under-min-isr-partitions"), //
        AT_MIN_ISR("--at-min-isr-partitions");

        private final String option;

        PartitionFilter(String option) {
            this.option = option;
        }

        String option() {
            return option;
        }

        boolean matches(PartitionState state) {
            return switch (this) {
                case UNDER_REPLICATED -> state.isr() < state.replicationFactor();
                case UNAVAILABLE ->
                    !state.hasLeader() || !state.liveBrokers().contains(state.partition().leader().id());
                case UNDER_MIN_ISR -> !state.hasLeader() || state.isr() < state.minIsr();
                case AT_MIN_ISR -> state.isr() == state.minIsr();
            };
        }
    }

    /**
     * What the conditions depend on.
     *
     * @param reassignment the partition's unfinished reassignment, if there is one
     * @param minIsr the topic's {@code min.insync.replicas}
     * @param liveBrokers the ids of the brokers that the cluster reports
     */
    record PartitionState(TopicPartitionInfo partition, @Nullable PartitionReassignment reassignment,
            int minIsr,
            Set<Integer> liveBrokers) {
        boolean hasLeader() {
            return TopicPartitions.hasLeader(partition);
        }

        int isr() {
            return partition.isr().size();
        }

        /** The number of replicas that the partition should have; those that a reassignment adds do not count yet. */
        int replicationFactor() {
            return reassignment == null ? partition.replicas().size()
                    : reassignment.replicas().size() - reassignment.addingReplicas().size();
        }
    }
}
