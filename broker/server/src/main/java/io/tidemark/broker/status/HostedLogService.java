package io.tidemark.broker.status;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.status.HostedLog;
import io.tidemark.common.status.HostedLogs;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.replication.tier.TierStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Adds the offsets and sizes of this broker's replicas of some topics to its status. Safe on any thread. */
public record HostedLogService(ReplicaHost replicas) implements BrokerService {
    private static final int MAX_LOGS = 20_000;

    @Override
    public void addStatus(NodeStatusRequest request, NodeStatusResponse.Builder response, Runnable done) {
        if (request.getLogTopicsCount() == 0) {
            done.run();
            return;
        }
        Set<String> topics = new HashSet<>(request.getLogTopicsList());
        FanOut.<ShardReplicas, List<HostedLog>>run(replicas.shards(),
                (shard, found) -> shard.shard().dispatch(() -> found.accept(read(shard, topics)),
                        () -> found.accept(List.of())),
                all -> {
                    response.setHostedLogs(HostedLogs.newBuilder()
                            .addAllLogs(all.stream().flatMap(List::stream).limit(MAX_LOGS).toList()));
                    done.run();
                });
    }

    private static List<HostedLog> read(ShardReplicas shard, Set<String> topics) {
        return shard.partitions().stream()
                .filter(each -> topics.contains(each.id().topic()) && !each.isOffline())
                .limit(MAX_LOGS).map(HostedLogService::describe).toList();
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
