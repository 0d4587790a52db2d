package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedCluster.ObservedFeature;
import io.tidemark.common.admin.health.ObservedDirectory;
import io.tidemark.common.admin.health.ObservedLetters;
import io.tidemark.common.admin.health.ObservedNode;
import io.tidemark.common.admin.health.ObservedPartition;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.config.key.KeySharing;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorTopicFilter;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of a cluster: nodes, controllers, disks, and all or some partitions. It sends one request at a time,
 * since Kafka's admin client turns to any other broker while its connection is busy, also to one that hangs.
 */
public final class ClusterReader {
    /** The timeout of requests that any node that is up can answer. */
    static final int RESPONSE_TIMEOUT_MS = 10_000;

    /** The timeout of requests that need the active controller, which may be gone. */
    static final int CONTROLLER_TIMEOUT_MS = 4_000;

    /** Disks are a minor part of the status, so a broker that hangs since its status was read delays it only shortly. */
    private static final int DIRECTORIES_TIMEOUT_MS = 5_000;

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);

    private final ClusterClient clusterClient;
    private final Admin admin;
    private final List<String> unread = new ArrayList<>();

    public ClusterReader(ClusterClient clusterClient) {
        this.clusterClient = clusterClient;
        this.admin = clusterClient.admin();
    }

    /** Reads the cluster with all its partitions. */
    public ObservedCluster readAll() throws CommandException {
        return readWith(null);
    }

    /** Reads the cluster with the partitions of some topics, which may be none. */
    public ObservedCluster read(Set<String> topics) throws CommandException {
        return readWith(topics);
    }

    private ObservedCluster readWith(@Nullable Collection<String> topics) throws CommandException {
        DescribeClusterResult cluster = admin.describeCluster(
                new DescribeClusterOptions().includeFencedBrokers(true).timeoutMs(RESPONSE_TIMEOUT_MS));
        // A bootstrap server that hangs must not use up the timeouts of the other requests.
        Collection<Node> nodes = clusterClient.await(cluster.nodes());
        Map<Node, NodeStatusResult> statuses = clusterClient.nodeStatusClient().ask(nodes, request(topics),
                STATUS_TIMEOUT);
        // The admin client has no address of a fenced broker, and would wait for one.
        List<Node> responsive = nodes.stream()
                .filter(node -> !node.isFenced() && !(statuses.get(node) instanceof NotAnswered)).toList();
        ObservedQuorum quorum = new QuorumReader(statuses.values()).read(this::describeQuorum);
        // A request that times out closes its connection.
        if (quorum.isSilent() && !responsive.isEmpty())
            clusterClient.prefer(responsive.getFirst());
        TopicReader topicReader = new TopicReader(clusterClient, unread);
        List<ObservedPartition> partitions = topicReader.partitions(topics, quorum);
        Map<String, Integer> minInsyncReplicas = topicReader.minInsyncReplicas(partitions);
        List<ObservedFeature> features = features();
        Map<Integer, Map<String, ConfigEntry>> settings = topics == null ? settings(responsive) : Map.of();
        boolean allRespond = nodes.stream().allMatch(each -> each.isFenced() || responsive.contains(each));
        List<ObservedLetters> letters = topics != null ? List.of()
                : new DeadLetterReader(clusterClient).readAll(partitions, allRespond, unread);
        return new ObservedCluster(clusterClient.await(cluster.clusterId()),
                nodes(statuses, directories(responsive), settings), quorum, partitions, minInsyncReplicas,
                features,
                letters, unread);
    }

    private KafkaFuture<QuorumInfo> describeQuorum() {
        return admin
                .describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(CONTROLLER_TIMEOUT_MS))
                .quorumInfo();
    }

    private static NodeStatusRequest request(@Nullable Collection<String> topics) {
        if (topics != null)
            return NodeStatusRequest.newBuilder().setIncludeCluster(true).addAllTopics(topics).build();
        return HiddenTopics.request(true).setIncludeCluster(true)
                .setMirror(MirrorRequest.newBuilder().setDescribe(MirrorTopicFilter.getDefaultInstance()))
                .setBackup(BackupRequest.newBuilder().setStatus(true))
                .build();
    }

    private static List<ObservedNode> nodes(Map<Node, NodeStatusResult> statuses,
            Map<Integer, List<ObservedDirectory>> directories,
            Map<Integer, Map<String, ConfigEntry>> settings) {
        return statuses.entrySet().stream()
                .map(each -> new ObservedNode(each.getKey().id(),
                        each.getKey().host() + ":" + each.getKey().port(),
                        Objects.requireNonNullElse(each.getKey().rack(), ""), each.getKey().isFenced(),
                        each.getValue(), directories.getOrDefault(each.getKey().id(), List.of()),
                        settings.getOrDefault(each.getKey().id(), Map.of())))
                .sorted(Comparator.comparingInt(ObservedNode::id)).toList();
    }

    private List<ObservedFeature> features() {
        try {
            FeatureMetadata metadata = clusterClient.await(admin
                    .describeFeatures(new DescribeFeaturesOptions().timeoutMs(RESPONSE_TIMEOUT_MS))
                    .featureMetadata());
            List<ObservedFeature> features = new ArrayList<>();
            metadata.finalizedFeatures().forEach((name, level) -> {
                var supported = metadata.supportedFeatures().get(name);
                if (supported != null)
                    features.add(new ObservedFeature(name, level.maxVersionLevel(), supported.maxVersion()));
            });
            features.sort(Comparator.comparing(ObservedFeature::name));
            return Collections.unmodifiableList(features);
        } catch (CommandException e) {
            unread.add("The levels of features are unknown: " + e.getMessage() + ".");
            return List.of();
        }
    }

    /** The configs that should be equal, by broker; one that does not respond, or does not permit it, is absent. */
    private Map<Integer, Map<String, ConfigEntry>> settings(List<Node> brokers) {
        Map<Integer, Map<String, ConfigEntry>> settings = new HashMap<>();
        if (brokers.size() < 2)
            return settings;
        admin.describeConfigs(
                brokers.stream().map(each -> new ConfigResource(ConfigResource.Type.BROKER, each.idString()))
                        .toList(),
                new DescribeConfigsOptions().timeoutMs(DIRECTORIES_TIMEOUT_MS)).values()
                .forEach((broker, future) -> orNothing(future).ifPresent(config -> settings.put(
                        Integer.valueOf(broker.name()),
                        config.entries().stream()
                                .filter(each -> KeySharing.of(each.name()) == KeySharing.EQUAL)
                                .collect(Collectors.toMap(ConfigEntry::name, each -> each)))));
        return settings;
    }

    /** The log directories by broker; a broker that does not respond, or does not permit it, is absent. */
    private Map<Integer, List<ObservedDirectory>> directories(List<Node> brokers) {
        Map<Integer, List<ObservedDirectory>> directories = new HashMap<>();
        admin.describeLogDirs(brokers.stream().map(Node::id).toList(),
                new DescribeLogDirsOptions().timeoutMs(DIRECTORIES_TIMEOUT_MS)).descriptions()
                .forEach((broker, future) -> orNothing(future)
                        .ifPresent(described -> directories.put(broker, observed(described))));
        return directories;
    }

    private static List<ObservedDirectory> observed(Map<String, LogDirDescription> described) {
        List<ObservedDirectory> directories = new ArrayList<>();
        described.forEach((path, directory) -> {
            ApiException error = directory.error();
            directories.add(new ObservedDirectory(path, directory.totalBytes().orElse(-1),
                    directory.usableBytes().orElse(-1),
                    error == null ? null : String.valueOf(error.getMessage()),
                    directory.replicaInfos().keySet()));
        });
        return directories;
    }

    static <T> Optional<T> orNothing(KafkaFuture<T> future) {
        try {
            return Optional.ofNullable(future.get());
        } catch (ExecutionException unanswered) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
