package io.tidemark.broker.status;

import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.status.HeldBackPartition;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.WritersPart;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.WaitCause;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FollowerView;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Adds the partitions that hold writers back to their leader's status. Safe on any thread. */
public record BackpressureService(ReplicaHost replicas) implements BrokerService {
    /** Equally fast followers take turns at being behind, but not by this time, or by this factor. */
    private static final long SLOW_BEHIND_MS = 250;
    private static final int SLOW_FACTOR = 4;

    @Override
    public List<NodeOperation<?>> operations() {
        return List.of(
                new NodeOperation<>(NodeStatusRequest::getIncludeCluster, NodeStatusRequest::getTopicsList,
                        OperationRule.ofTopics(AclOperation.DESCRIBE)
                                .showing(WritersPart.class, BackpressureService::visible),
                        OperationAudit.none(), this::list));
    }

    /** A writer is named only to those who may list clients. */
    private static WritersPart visible(VisibleStatus visible, WritersPart result) {
        WritersPart.Builder rest = visible.of(result).toBuilder();
        if (rest.getHeldBackPartitionsCount() > 0
                && !visible.client().mayOnCluster(AclOperation.DESCRIBE_CONFIGS))
            rest.getHeldBackPartitionsBuilderList()
                    .forEach(HeldBackPartition.Builder::clearHeaviestWriter);
        return rest.build();
    }

    private void list(OperationCall<List<String>> call) {
        Set<String> topics = Set.copyOf(call.arguments());
        replicas.collect(shard -> read(shard, topics), all -> call.complete(WritersPart.newBuilder()
                .addAllHeldBackPartitions(all.stream()
                        .sorted(Comparator.comparingLong(HeldBackPartition::getUnreplicatedBytes).reversed())
                        .limit(NodeStatusApi.MAX_PARTITIONS).toList())));
    }

    private static List<HeldBackPartition> read(ShardReplicas shard, Set<String> topics) {
        return shard.partitions().stream()
                .filter(each -> topics.isEmpty() || topics.contains(each.id().topic()))
                .filter(each -> each.isLeader() && (each.backpressure().isActive() || isOutrun(each)))
                .map(BackpressureService::describe).toList();
    }

    private static HeldBackPartition describe(Partition partition) {
        BackpressureView view = partition.backpressure();
        HeldBackPartition.Builder described = HeldBackPartition.newBuilder().setTopic(partition.id().topic())
                .setPartition(partition.id().partition()).setUnreplicatedBytes(view.unreplicatedBytes())
                .setHeaviestWriter(view.heaviestWriter()).setIsOutrun(isOutrun(partition))
                .setCause(cause(view.cause()));
        List<FollowerView> followers = partition.followers();
        OptionalInt slow = view.isPaced() || view.cause() == WaitCause.CATCH_UP
                ? catchingUpFollower(followers)
                : slowFollower(followers, partition.log().logEndOffset());
        slow.ifPresent(described::setSlowFollower);
        return described.build();
    }

    static HeldBackPartition.Cause cause(@Nullable WaitCause cause) {
        return switch (cause) {
            case null -> HeldBackPartition.Cause.CAUSE_UNSPECIFIED;
            case REPLICATION, IN_DOUBT -> HeldBackPartition.Cause.REPLICATION;
            case DISK -> HeldBackPartition.Cause.DISK;
            case CATCH_UP -> HeldBackPartition.Cause.CATCH_UP;
        };
    }

    private static boolean isOutrun(Partition partition) {
        return partition.backpressure().hasUnreplicatedAcks()
                && partition.followers().stream()
                        .anyMatch(each -> each.isFarBehind(partition.log().logEndOffset()));
    }

    /** Returns the follower outside the ISR that has fetched last. */
    static OptionalInt catchingUpFollower(List<FollowerView> followers) {
        return followers.stream().filter(each -> !each.inSync())
                .sorted(Comparator.comparingLong(FollowerView::silentMs)).mapToInt(FollowerView::brokerId)
                .findFirst();
    }

    /** Returns the member of the ISR that is clearly behind all other followers in it, in records and in time. */
    static OptionalInt slowFollower(List<FollowerView> followers, long logEndOffset) {
        List<FollowerView> members = followers.stream().filter(FollowerView::inSync)
                .sorted(Comparator.comparingLong(FollowerView::logEndOffset)).toList();
        if (members.size() < 2)
            return OptionalInt.empty();
        FollowerView last = members.getFirst();
        FollowerView next = members.get(1);
        // A follower that has everything does not fetch the partition, so its time is old.
        long nextBehindMs = next.logEndOffset() >= logEndOffset ? 0 : next.behindMs();
        boolean isSlow = last.behindMs() >= Math.max(SLOW_BEHIND_MS, SLOW_FACTOR * nextBehindMs)
                && logEndOffset - last.logEndOffset() > SLOW_FACTOR * (logEndOffset - next.logEndOffset());
        return isSlow ? OptionalInt.of(last.brokerId()) : OptionalInt.empty();
    }
}
