package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TopicHealth;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;

/** Changes the configs and the leaders of the {@linkplain AgedTopic aged topics}, in Kafka or in Tidemark. */
record ClusterControls(ServerCluster cluster, Admin admin) {
    static final List<String> INTERNAL_TOPICS = List.of(Topic.GROUP_METADATA_TOPIC_NAME,
            Topic.TRANSACTION_STATE_TOPIC_NAME);

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<TopicPartition> PARTITIONS = Stream.concat(AgedTopic.allPartitions().stream(),
            INTERNAL_TOPICS.stream()
                    .flatMap(
                            topic -> IntStream.range(0, 3).mapToObj(each -> new TopicPartition(topic, each))))
            .toList();
    private static final List<String> TOPICS = PARTITIONS.stream().map(TopicPartition::topic).distinct()
            .toList();

    /** Repeats an action until neither a request nor an assertion in it fails. */
    static <T> T eventually(Callable<T> action) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (Polling polling = new Polling();; polling.pause()) {
            try {
                return action.call();
            } catch (AssertionError | ExecutionException | IOException | KafkaException notYet) {
                if (System.nanoTime() > deadline)
                    throw notYet;
            }
        }
    }

    void configure(List<String> topics, Map<String, String> configs) throws Exception {
        List<AlterConfigOp> changes = configs.entrySet().stream().map(
                each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()),
                        AlterConfigOp.OpType.SET))
                .toList();
        eventually(() -> admin.incrementalAlterConfigs(topics.stream().collect(
                Collectors.toMap(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        _ -> changes)))
                .all().get());
    }

    void pauseCleanup() throws Exception {
        configure(TOPICS,
                Map.of("min.compaction.lag.ms", "86400000", "retention.ms", "-1", "retention.bytes", "-1"));
    }

    void resumeCompaction() throws Exception {
        configure(TOPICS, Map.of("min.compaction.lag.ms", "0"));
    }

    KafkaFuture<Void> reassign(List<TopicPartition> partitions, List<Integer> replicas) {
        return admin.alterPartitionReassignments(partitions.stream().collect(
                Collectors.toMap(Function.identity(),
                        _ -> Optional.of(new NewPartitionReassignment(replicas)))))
                .all();
    }

    KafkaFuture<?> elect(List<TopicPartition> partitions) {
        return admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(partitions)).partitions();
    }

    /** Waits until all nodes report that one of them leads all partitions, and that all replicas are in sync. */
    void leadAllOn(int leader) throws Exception {
        List<Integer> replicas = new ArrayList<>(cluster.nodes());
        Collections.swap(replicas, 0, replicas.indexOf(leader));
        // Kafka would still remove the replicas that a running reassignment removes.
        eventually(() -> assertThat(admin.listPartitionReassignments().reassignments().get()).hasSize(0));
        eventually(() -> reassign(PARTITIONS, replicas).get());
        eventually(() -> {
            elect(PARTITIONS).get();
            for (String topic : TOPICS) {
                for (int node : cluster.nodes())
                    assertThat(view(topic, node)).as("%s on node %d", topic, node).isNotEmpty()
                            .allMatch(each -> each.leaderId() == leader
                                    && each.isrNodes().size() == cluster.size());
            }
            return leader;
        });
    }

    Map<TopicPartition, Integer> leaderEpochs() throws IOException {
        Map<TopicPartition, Integer> epochs = new HashMap<>();
        for (AgedTopic topic : AgedTopic.values()) {
            for (MetadataResponsePartition each : view(topic.topic(), 1))
                epochs.put(new TopicPartition(topic.topic(), each.partitionIndex()), each.leaderEpoch());
        }
        return epochs;
    }

    private List<MetadataResponsePartition> view(String topic, int node) throws IOException {
        return new TopicHealth(cluster, topic).view(node);
    }
}
