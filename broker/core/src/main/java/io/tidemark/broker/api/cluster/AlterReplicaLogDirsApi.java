package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogMoves;
import io.tidemark.replication.directory.LogStore;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirPartitionResult;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData.AlterReplicaLogDirTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * AlterReplicaLogDirs (key 34), versions 1 and 2: moves replicas of this broker to other directories of its
 * {@code log.dirs} (KIP-113). The response confirms that the moves have begun; DescribeLogDirs reports their
 * progress. If a request names several directories for a partition, the last one counts. A replica that this broker
 * does not have yet will be created in that directory.
 *
 * <table>
 * <caption>Errors</caption>
 * <tr><td>LOG_DIR_NOT_FOUND</td><td>none of {@code log.dirs} has that absolute path</td></tr>
 * <tr><td>KAFKA_STORAGE_ERROR</td><td>that directory has failed, or the replica's current one</td></tr>
 * <tr><td>INVALID_REPLICA_ASSIGNMENT</td><td>that directory is cordoned</td></tr>
 * <tr><td>INVALID_TOPIC_EXCEPTION</td><td>the directory name of the future replica would be too long</td></tr>
 * <tr><td>REPLICA_NOT_AVAILABLE</td><td>the partition exists, but this broker has no replica of it</td></tr>
 * <tr><td>UNKNOWN_TOPIC_OR_PARTITION</td><td>the partition does not exist</td></tr>
 * </table>
 *
 * <p>Unlike in Kafka, a replica can move while an unrelated directory has failed.
 */
public final class AlterReplicaLogDirsApi
        implements
            ApiHandler<AlterReplicaLogDirsRequestData, AlterReplicaLogDirsResponseData> {
    private final NodeConfig config;
    private final LogStore store;
    private final MetadataCache images;
    private final ReplicaHost replicas;

    public AlterReplicaLogDirsApi(NodeConfig config, LogStore store, MetadataCache images,
            ReplicaHost replicas) {
        this.config = config;
        this.store = store;
        this.images = images;
        this.replicas = replicas;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_REPLICA_LOG_DIRS;
    }

    @Override
    public AccessRule<AlterReplicaLogDirsRequestData, AlterReplicaLogDirsResponseData> accessRule() {
        return new ClusterRight<>(AclOperation.ALTER);
    }

    @Override
    public Optional<AuditRule<AlterReplicaLogDirsRequestData>> auditRule() {
        return Optional.of(request -> request.dirs().stream().flatMap(each -> each.topics().stream()
                .map(topic -> AuditDraft
                        .change(AuditResource.topic(topic.name()),
                                each.path() + " for [" + topic.name() + " " + topic.partitions() + "]")
                        .setting("directory", topic.partitions(), number -> number, _ -> each.path()))));
    }

    @Override
    public void handle(ApiRequest<AlterReplicaLogDirsRequestData> request,
            Responder<AlterReplicaLogDirsResponseData> responder) {
        Map<TopicPartition, String> paths = new LinkedHashMap<>();
        for (AlterReplicaLogDir each : request.body().dirs())
            each.topics().forEach(topic -> topic.partitions()
                    .forEach(number -> paths.put(new TopicPartition(topic.name(), number), each.path())));
        List<TopicPartition> partitions = List.copyOf(paths.keySet());
        FanOut.<TopicPartition, Errors>run(partitions,
                (partition, callback) -> alter(partition, paths.getOrDefault(partition, ""), callback),
                errors -> responder.respond(response(partitions, errors)));
    }

    private static AlterReplicaLogDirsResponseData response(List<TopicPartition> partitions,
            List<Errors> errors) {
        Map<String, AlterReplicaLogDirTopicResult> topics = new LinkedHashMap<>();
        for (int i = 0; i < partitions.size(); i++)
            topics.computeIfAbsent(partitions.get(i).topic(),
                    name -> new AlterReplicaLogDirTopicResult().setTopicName(name)).partitions()
                    .add(new AlterReplicaLogDirPartitionResult()
                            .setPartitionIndex(partitions.get(i).partition())
                            .setErrorCode(errors.get(i).code()));
        return new AlterReplicaLogDirsResponseData().setResults(List.copyOf(topics.values()));
    }

    private void alter(TopicPartition partition, String path, Consumer<Errors> callback) {
        LogDirectory target = directory(path);
        Errors refused = check(partition, path, target);
        if (target == null || refused != Errors.NONE) {
            callback.accept(refused);
            return;
        }
        ShardReplicas on = replicas.of(partition);
        on.shard().dispatch(
                () -> callback.accept(toResponseError(partition, on.moveTo(partition, target))),
                () -> callback.accept(Errors.REQUEST_TIMED_OUT));
    }

    private Errors check(TopicPartition partition, String path, @Nullable LogDirectory target) {
        if (!LogMoves.isPossible(partition))
            return Errors.INVALID_TOPIC_EXCEPTION;
        if (target != null)
            return store.isCordoned(target.path()) ? Errors.INVALID_REPLICA_ASSIGNMENT : Errors.NONE;
        boolean isConfigured = config.logDirs().stream().anyMatch(each -> isAt(each, path));
        return isConfigured ? Errors.KAFKA_STORAGE_ERROR : Errors.LOG_DIR_NOT_FOUND;
    }

    private Errors toResponseError(TopicPartition partition, Errors error) {
        if (error != Errors.NOT_LEADER_OR_FOLLOWER)
            return error;
        return RequestedPartitions.find(images.get(), partition.topic(), partition.partition()) == null
                ? Errors.UNKNOWN_TOPIC_OR_PARTITION
                : Errors.REPLICA_NOT_AVAILABLE;
    }

    private @Nullable LogDirectory directory(String path) {
        return store.directories().stream().filter(each -> isAt(each.path(), path)).findFirst().orElse(null);
    }

    private static boolean isAt(Path directory, String path) {
        return directory.toAbsolutePath().toString().equals(path);
    }
}
