package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedDirectory;
import io.tidemark.common.admin.health.ObservedFeature;
import io.tidemark.common.admin.health.ObservedNode;
import io.tidemark.common.admin.health.ObservedPartition;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorTopicFilter;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;
import org.jspecify.annotations.Nullable;

/** Reads the state of a cluster: nodes, controllers, disks, and all or some partitions. */
public final class ClusterReader {
    /** The timeout of requests that any node that is up can answer. */
    static final int RESPONSE_TIMEOUT_MS = 10_000;

    /** The timeout of requests that need the active controller, which may be gone. */
    static final int CONTROLLER_TIMEOUT_MS = 4_000;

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
        KafkaFuture<QuorumInfo> quorum = admin.describeMetadataQuorum(
                new DescribeMetadataQuorumOptions().timeoutMs(CONTROLLER_TIMEOUT_MS)).quorumInfo();
        KafkaFuture<FeatureMetadata> features = admin
                .describeFeatures(new DescribeFeaturesOptions().timeoutMs(RESPONSE_TIMEOUT_MS))
                .featureMetadata();
        Map<Node, NodeStatusResult> statuses = clusterClient.nodeStatusClient().ask(nodes, request(topics),
                STATUS_TIMEOUT);
        // The admin client has no address of a fenced broker, and would wait for one.
        DirectoryReader directories = new DirectoryReader(admin, nodes.stream()
                .filter(node -> !node.isFenced() && !(statuses.get(node) instanceof NotAnswered))
                .map(Node::id)
                .toList());
        TopicReader topicReader = new TopicReader(clusterClient, unread);
        List<ObservedPartition> partitions = topicReader.partitions(topics);
        Map<String, Integer> minInsyncReplicas = topicReader.minInsyncReplicas(partitions);
        ObservedQuorum observedQuorum = new QuorumReader(statuses.values()).read(quorum);
        return new ObservedCluster(clusterClient.await(cluster.clusterId()),
                nodes(statuses, directories.await()),
                observedQuorum, partitions, minInsyncReplicas, features(features), unread);
    }

    private static NodeStatusRequest request(@Nullable Collection<String> topics) {
        NodeStatusRequest.Builder request = NodeStatusRequest.newBuilder().setIncludeCluster(true);
        if (topics != null)
            return request.addAllTopics(topics).build();
        return request
                .setMirror(MirrorRequest.newBuilder().setDescribe(MirrorTopicFilter.getDefaultInstance()))
                .setBackup(BackupRequest.newBuilder().setStatus(true))
                .build();
    }

    private static List<ObservedNode> nodes(Map<Node, NodeStatusResult> statuses,
            Map<Integer, List<ObservedDirectory>> directories) {
        return statuses.entrySet().stream()
                .map(each -> new ObservedNode(each.getKey().id(),
                        each.getKey().host() + ":" + each.getKey().port(),
                        Objects.requireNonNullElse(each.getKey().rack(), ""), each.getKey().isFenced(),
                        each.getValue(), directories.getOrDefault(each.getKey().id(), List.of())))
                .sorted(Comparator.comparingInt(ObservedNode::id)).toList();
    }

    private List<ObservedFeature> features(KafkaFuture<FeatureMetadata> future) {
        try {
            FeatureMetadata metadata = clusterClient.await(future);
            List<ObservedFeature> features = new ArrayList<>();
            metadata.finalizedFeatures().forEach((name, level) -> {
                var supported = metadata.supportedFeatures().get(name);
                if (supported != null)
                    features.add(new ObservedFeature(name, level.maxVersionLevel(), supported.maxVersion()));
            });
            features.sort(Comparator.comparing(ObservedFeature::name));
            return features;
        } catch (CommandException e) {
            unread.add("The levels of features are unknown: " + e.getMessage() + ".");
            return List.of();
        }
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

    /** Reads the log directories of brokers. */
    private static final class DirectoryReader {
        /** Disks are a minor part of the status, so a broker that hangs since its status was read delays it only shortly. */
        private static final int TIMEOUT_MS = 5_000;

        private final Map<Integer, KafkaFuture<Map<String, LogDirDescription>>> futures;

        /** Sends the requests. */
        DirectoryReader(Admin admin, Collection<Integer> brokers) {
            futures = admin.describeLogDirs(brokers, new DescribeLogDirsOptions().timeoutMs(TIMEOUT_MS))
                    .descriptions();
        }

        /** The directories by broker; a broker that does not respond, or does not permit it, is absent. */
        Map<Integer, List<ObservedDirectory>> await() {
            Map<Integer, List<ObservedDirectory>> directories = new HashMap<>();
            futures.forEach((broker, future) -> ClusterReader.orNothing(future)
                    .ifPresent(described -> directories.put(broker, directories(described))));
            return directories;
        }

        private static List<ObservedDirectory> directories(Map<String, LogDirDescription> described) {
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
    }
}
