package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.ClusterRight;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Disk;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.MoveProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * DescribeLogDirs (key 35), versions 1 to 5: each of the node's {@code log.dirs}, with the total and usable bytes of
 * its disk and the sizes of its replicas. A directory that has failed, or that could not be opened at start, is
 * listed with KAFKA_STORAGE_ERROR. The shards report the sizes, an I/O thread the disk space.
 *
 * <p>A replica that moves to another directory is also listed there, as a future replica with its offset lag.
 * Version 5 shows which directories are cordoned (KIP-1066).
 */
public final class DescribeLogDirsApi
        implements
            ApiHandler<DescribeLogDirsRequestData, DescribeLogDirsResponseData> {
    private static final short FIRST_WITH_ERROR = 3;

    /** One replica, as its shard reports it. */
    private record Replica(TopicPartition partition, @Nullable Path directory, long sizeInBytes,
            long offsetLag, boolean isFuture) {}

    private final NodeConfig config;
    private final Disk disk;
    private final LogStore store;
    private final Executor io;
    private final ReplicaHost replicas;

    /** @param io executor for blocking calls; may reject tasks */
    public DescribeLogDirsApi(NodeConfig config, Disk disk, LogStore store, Executor io,
            ReplicaHost replicas) {
        this.config = config;
        this.disk = disk;
        this.store = store;
        this.io = io;
        this.replicas = replicas;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_LOG_DIRS;
    }

    @Override
    public AccessRule<DescribeLogDirsRequestData, DescribeLogDirsResponseData> accessRule() {
        return new ClusterRight<>(AclOperation.DESCRIBE);
    }

    @Override
    public boolean isListing(ApiRequest<DescribeLogDirsRequestData> request) {
        return true;
    }

    @Override
    public void handle(ApiRequest<DescribeLogDirsRequestData> request,
            Responder<DescribeLogDirsResponseData> responder) {
        Selection selection = new Selection(request.body());
        FanOut.<ShardReplicas, Optional<List<Replica>>>run(replicas.shards(),
                (each, callback) -> each.shard().dispatch(
                        () -> callback.accept(Optional.of(find(each, selection))),
                        () -> callback.accept(Optional.empty())),
                found -> {
                    if (found.stream().allMatch(Optional::isPresent))
                        describe(found.stream().flatMap(Optional::stream).flatMap(List::stream).toList(),
                                request.version(), responder);
                    else
                        refuse(request.version(), responder);
                });
    }

    private static List<Replica> find(ShardReplicas replicas, Selection selection) {
        List<Replica> found = new ArrayList<>();
        for (Partition each : replicas.partitions()) {
            TopicPartition partition = each.id().topicPartition();
            if (selection.includes(partition) && !each.isOffline()) {
                PartitionLog log = each.log();
                found.add(new Replica(partition, log.directory().getParent(), log.sizeInBytes(),
                        Math.max(0, log.highWatermark() - log.logEndOffset()), false));
                MoveProgress move = each.move();
                if (move != null)
                    found.add(new Replica(partition, move.directory(), move.sizeInBytes(), move.offsetLag(),
                            true));
            }
        }
        return found;
    }

    private void describe(List<Replica> found, short version,
            Responder<DescribeLogDirsResponseData> responder) {
        try {
            io.execute(() -> responder.respond(described(found)));
        } catch (RejectedExecutionException full) {
            refuse(version, responder);
        }
    }

    /**
     * Older versions cannot report an overload: clients take a response without directories for a missing right, and an
     * error of a directory for a failed disk. They retry after a closed connection.
     */
    private static void refuse(short version, Responder<DescribeLogDirsResponseData> responder) {
        if (version < FIRST_WITH_ERROR)
            responder.closeConnection();
        else
            responder
                    .respond(new DescribeLogDirsResponseData().setErrorCode(Errors.REQUEST_TIMED_OUT.code()));
    }

    private DescribeLogDirsResponseData described(List<Replica> found) {
        Map<Path, List<Replica>> byDirectory = new HashMap<>();
        for (Replica each : found)
            byDirectory.computeIfAbsent(each.directory(), _ -> new ArrayList<>()).add(each);
        Set<Path> working = new HashSet<>();
        for (LogDirectory each : store.directories()) {
            if (each.failure() == null)
                working.add(each.path());
        }
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        for (Path each : config.logDirs())
            response.results().add(working.contains(each)
                    ? directory(each, byDirectory.getOrDefault(each, List.of()))
                    : failed(each));
        return response;
    }

    private static DescribeLogDirsResult failed(Path directory) {
        return new DescribeLogDirsResult().setLogDir(directory.toAbsolutePath().toString())
                .setErrorCode(Errors.KAFKA_STORAGE_ERROR.code());
    }

    private DescribeLogDirsResult directory(Path directory, List<Replica> found) {
        DescribeLogDirsResult result = new DescribeLogDirsResult()
                .setLogDir(directory.toAbsolutePath().toString()).setIsCordoned(store.isCordoned(directory));
        try {
            result.setTotalBytes(disk.totalBytes(directory)).setUsableBytes(disk.usableBytes(directory));
        } catch (IOException e) {
            return failed(directory);
        }
        Map<String, DescribeLogDirsTopic> topics = new TreeMap<>();
        for (Replica each : found)
            topics.computeIfAbsent(each.partition().topic(), name -> new DescribeLogDirsTopic().setName(name))
                    .partitions().add(new DescribeLogDirsPartition()
                            .setPartitionIndex(each.partition().partition())
                            .setPartitionSize(each.sizeInBytes())
                            .setOffsetLag(each.offsetLag())
                            .setIsFutureKey(each.isFuture()));
        result.topics().addAll(topics.values());
        return result;
    }

    /** The partitions that a request selects: all if it names none. Immutable. */
    private static final class Selection {
        private final @Nullable Set<TopicPartition> named;

        Selection(DescribeLogDirsRequestData request) {
            if (request.topics() == null) {
                named = null;
                return;
            }
            named = new HashSet<>();
            for (DescribableLogDirTopic topic : request.topics())
                topic.partitions().forEach(each -> named.add(new TopicPartition(topic.topic(), each)));
        }

        boolean includes(TopicPartition partition) {
            return named == null || named.contains(partition);
        }
    }
}
