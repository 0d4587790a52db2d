package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.status.HostedLog;
import io.tidemark.common.status.HostedLogs;
import io.tidemark.common.status.HostedLogsPart;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.replication.tier.TierStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;

/** Adds the offsets and sizes of this broker's replicas of some topics to its status. Safe on any thread. */
public record HostedLogService(ReplicaHost replicas, MetadataCache images) implements BrokerService {
    private static final int MAX_LOGS = 20_000;

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(new NodeOperation<>(request -> request.getLogTopicsCount() > 0,
                NodeStatusRequest::getLogTopicsList,
                OperationRule.ofTopics(), OperationAudit.none(), this::list));
    }

    private void list(OperationCall<List<String>> call) {
        Map<ShardReplicas, List<TopicIdPartition>> wanted = call.arguments().stream().distinct()
                .flatMap(this::partitions).limit(MAX_LOGS)
                .collect(Collectors.groupingBy(each -> replicas.of(each.topicPartition())));
        replicas.collect(shard -> read(shard, wanted.getOrDefault(shard, List.of())), all -> call.complete(
                HostedLogsPart.newBuilder().setHostedLogs(HostedLogs.newBuilder().addAllLogs(all))));
    }

    private Stream<TopicIdPartition> partitions(String name) {
        TopicImage topic = images.get().topics().topic(name);
        return topic == null ? Stream.empty() : IntStream.range(0, topic.partitions().size())
                .mapToObj(each -> new TopicIdPartition(topic.id(), each, name));
    }

    private static List<HostedLog> read(ShardReplicas shard, List<TopicIdPartition> wanted) {
        List<HostedLog> logs = new ArrayList<>();
        for (TopicIdPartition each : wanted) {
            if (shard.find(each) instanceof ShardReplicas.PartitionLookup.Hosted(Partition partition)
                    && !partition.isOffline())
                logs.add(describe(partition));
        }
        return logs;
    }

    private static HostedLog describe(Partition partition) {
        PartitionLog log = partition.log();
        HostedLog.Builder described = HostedLog.newBuilder().setTopic(partition.id().topic())
                .setPartition(partition.id().partition()).setStartOffset(log.logStartOffset())
                .setEndOffset(log.logEndOffset()).setHighWatermark(log.highWatermark())
                .setLocalBytes(log.sizeInBytes());
        LeaderTiering tiering = partition.tiering();
        TierStatus status = tiering == null ? null : tiering.status();
        RemoteLog remote = status == null ? null : status.remote();
        if (remote != null)
            described.setRemoteBytes(remote.sizeInBytes());
        if (tiering != null)
            described.setStartOffset(Math.max(0, tiering.logStartOffset()));
        return described.build();
    }
}
