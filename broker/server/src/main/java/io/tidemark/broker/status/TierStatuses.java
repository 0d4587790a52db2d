package io.tidemark.broker.status;

import io.tidemark.broker.catalog.StoreRegistration;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.RemoteStoragePart;
import io.tidemark.common.status.RemoteStorageStatus;
import io.tidemark.common.status.TieredPartition;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.replication.objectstore.StoreHealth.Outage;
import io.tidemark.replication.partition.LeaderTiering;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.tier.DamagedSegments;
import io.tidemark.replication.tier.RemoteLog;
import io.tidemark.replication.tier.TierStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Describes the remote storage of the node, and the partitions there that it leads. Health and writer are null on a node
 * without remote storage, which reports only partitions that need one. Safe on any thread.
 */
public record TierStatuses(ReplicaHost replicas, @Nullable StoreHealth health,
        @Nullable StoreRegistration writer, Clock clock) {
    /** Returns the operations. A request about the cluster gets only the partitions that have a problem. */
    public List<NodeOperation<?>> operations() {
        return List.of(
                NodeOperation.ofTopics(NodeStatusRequest::getIncludeTiers, call -> describe(call, true)),
                NodeOperation.ofTopics(request -> request.getIncludeCluster() && !request.getIncludeTiers(),
                        call -> describe(call, false)));
    }

    private void describe(OperationCall<List<String>> call, boolean evenIfWell) {
        Outage outage = health == null ? null : health.outage();
        RemoteStorageStatus.Builder status = describeWriter();
        if (outage != null)
            status.setProblem(outage.cause())
                    .setProblemSinceMs(
                            TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - outage.sinceNanos()));
        Set<String> topics = Set.copyOf(call.arguments());
        boolean wantsAll = evenIfWell || outage != null;
        replicas.collect(shard -> shard.partitions().stream()
                .filter(each -> topics.isEmpty() || topics.contains(each.id().topic()))
                .<TieredPartition>mapMulti((each, found) -> add(each, wantsAll, found)).toList(), found -> {
                    RemoteStoragePart.Builder part = RemoteStoragePart.newBuilder();
                    if (health != null || !found.isEmpty())
                        part.setRemoteStorage(
                                status.setPartitionCount(found.size()).addAllPartitions(first(found)));
                    call.complete(part);
                });
    }

    private RemoteStorageStatus.Builder describeWriter() {
        RemoteStorageStatus.Builder status = RemoteStorageStatus.newBuilder();
        if (writer == null)
            return status;
        StoreRegistration.Refusal refusal = writer.refusal();
        if (refusal != null)
            status.setRefusal(refusal.reason()).setNeedsGrant(refusal.needsGrant())
                    .setLeaseRunId(refusal.leaseRunId());
        return status.setRunId(writer.runId());
    }

    private static List<TieredPartition> first(List<TieredPartition> found) {
        return found.stream()
                .sorted(Comparator.comparing(TieredPartition::getTopic)
                        .thenComparingInt(TieredPartition::getPartition))
                .limit(NodeStatusApi.MAX_TIERED_PARTITIONS).toList();
    }

    private static void add(Partition partition, boolean evenIfWell, Consumer<TieredPartition> found) {
        LeaderTiering tiering = partition.tiering();
        TierStatus status = tiering == null ? null : tiering.status();
        if (tiering == null || status == null)
            return;
        DamagedSegments.Summary damage = tiering.damage();
        if (!evenIfWell && status.problem() == null && !tiering.isRefusing() && damage == null)
            return;
        TieredPartition.Builder described = describe(partition, status)
                .setRefusesRecords(tiering.isRefusing());
        if (damage != null)
            described.setDamagedSegments(damage.segments()).setDamage(shortened(damage.first()));
        found.accept(described.build());
    }

    private static String shortened(String problem) {
        return problem.substring(0, Math.min(problem.length(), NodeStatusApi.MAX_PROBLEM_CHARS));
    }

    private static TieredPartition.Builder describe(Partition partition, TierStatus status) {
        TieredPartition.Builder described = TieredPartition.newBuilder().setTopic(partition.id().topic())
                .setPartition(partition.id().partition())
                .setLocalStartOffset(partition.log().logStartOffset())
                .setLocalEndOffset(partition.log().logEndOffset())
                .setLocalBytes(partition.log().sizeInBytes())
                .setPendingBytes(status.pendingBytes());
        RemoteLog remote = status.remote();
        if (remote != null)
            described.setRemoteStartOffset(remote.startOffset()).setRemoteEndOffset(remote.endOffset())
                    .setRemoteBytes(remote.sizeInBytes()).setRemoteSegments(remote.segmentCount());
        String problem = status.problem();
        if (problem != null)
            described.setProblem(shortened(problem));
        return described;
    }
}
