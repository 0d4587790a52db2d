package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.deadletter.DeadLetterWriter;
import io.tidemark.broker.share.order.BlockedKey;
import io.tidemark.broker.share.partition.InFlightSummary;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.status.BlockedKeyStatus;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ShareGroupStatus;
import io.tidemark.common.status.ShareGroupsPart;
import io.tidemark.common.status.SharePartitionStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Describes what share groups have in flight on the node. Safe on any thread. */
record ShareGroupStatuses(SharePartitions partitions, DeadLetterWriter deadLetters) {
    NodeOperation<List<String>> operation() {
        return new NodeOperation<>(request -> request.getShareGroupsCount() > 0,
                NodeStatusRequest::getShareGroupsList,
                OperationRule.requiring(ShareGroupStatuses::requiredRights)
                        .permitting(ShareGroupStatuses::permitted)
                        .showing(ShareGroupsPart.class, ShareGroupStatuses::visible),
                OperationAudit.none(), this::describe);
    }

    /** A client needs Describe on the groups. If it has that on the cluster, the other groups are only left out. */
    private static List<AccessRight> requiredRights(List<String> groups, ClientAccess client) {
        return client.mayOnCluster(AclOperation.DESCRIBE) ? List.of()
                : groups.stream().map(ShareGroupStatuses::toDescribe).toList();
    }

    private static List<String> permitted(List<String> groups, ClientAccess client) {
        return groups.stream().filter(each -> client.has(toDescribe(each))).toList();
    }

    private static AccessRight toDescribe(String group) {
        return new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, group);
    }

    private static ShareGroupsPart visible(VisibleStatus visible, ShareGroupsPart result) {
        ShareGroupsPart.Builder rest = visible.of(result).toBuilder();
        for (int i = 0; i < rest.getShareGroupsCount(); i++) {
            ShareGroupStatus.Builder group = rest.getShareGroupsBuilder(i);
            int hidden = result.getShareGroups(i).getPartitionsCount() - group.getPartitionsCount();
            group.setPartitionCount(group.getPartitionCount() - hidden);
            group.getPartitionsBuilderList().forEach(each -> hideKeys(each, visible.client()));
        }
        return rest.build();
    }

    /** A key is part of a record, so it needs Read on the topic. */
    private static void hideKeys(SharePartitionStatus.Builder partition, ClientAccess client) {
        if (partition.getBlockedKeysCount() > 0
                && !client.may(AclOperation.READ, ResourceType.TOPIC, partition.getTopic()))
            partition.getBlockedKeysBuilderList().forEach(each -> each.clearKey().clearKeyBytes());
    }

    private void describe(OperationCall<List<String>> call) {
        List<String> groups = call.arguments().stream().distinct().limit(NodeStatusApi.MAX_SHARE_GROUPS)
                .toList();
        partitions.summarize(groups, found -> call.complete(toPart(groups, found)));
    }

    private ShareGroupsPart.Builder toPart(List<String> groups,
            Map<SharePartitionId, InFlightSummary> found) {
        Map<String, ShareGroupStatus.Builder> byGroup = new TreeMap<>();
        groups.forEach(each -> byGroup.put(each, ShareGroupStatus.newBuilder().setGroup(each)));
        List<SharePartitionId> ids = found.keySet().stream()
                .sorted(Comparator.comparing(SharePartitionId::groupId)
                        .thenComparing(each -> each.topicId().toString())
                        .thenComparingInt(SharePartitionId::partition))
                .toList();
        int left = NodeStatusApi.MAX_SHARE_PARTITIONS;
        for (SharePartitionId each : ids) {
            ShareGroupStatus.Builder group = byGroup.get(each.groupId());
            TopicIdPartition named = partitions.find(each);
            InFlightSummary summary = found.get(each);
            if (group == null || named == null || summary == null)
                continue;
            group.setPartitionCount(group.getPartitionCount() + 1);
            if (left-- > 0)
                group.addPartitions(
                        toStatus(named, summary)
                                .setDeadLetterObstacle(deadLetters.obstacle(each).orElse("")));
        }
        return ShareGroupsPart.newBuilder()
                .addAllShareGroups(byGroup.values().stream().map(ShareGroupStatus.Builder::build).toList());
    }

    private static SharePartitionStatus.Builder toStatus(TopicIdPartition partition,
            InFlightSummary summary) {
        SharePartitionStatus.Builder status = SharePartitionStatus.newBuilder().setTopic(partition.topic())
                .setPartition(partition.partition()).setStartOffset(summary.startOffset())
                .setEndOffset(summary.endOffset()).setAcquired(summary.count(Phase.ACQUIRED))
                .setAvailable(summary.count(Phase.AVAILABLE) + summary.count(Phase.BACKING_OFF))
                .setAcknowledged(summary.count(Phase.ACKNOWLEDGED))
                .setArchiving(summary.count(Phase.ARCHIVING)).setArchived(summary.count(Phase.ARCHIVED))
                .setBackingOff(summary.backlog().backingOff()).setBlocked(summary.backlog().blocked())
                .setFull(summary.backlog().isFull()).addAllDeliveries(summary.deliveries());
        status.setHasHttpReceivers(summary.overHttp().hasReceivers())
                .setExpiredHttpRecords(summary.overHttp().expiredRecords());
        summary.oldestMs().ifPresent(status::setOldestAcquisitionMs);
        summary.blockedKeys().forEach(each -> status.addBlockedKeys(toStatus(each)));
        return status;
    }

    private static BlockedKeyStatus.Builder toStatus(InFlightSummary.KeyWait wait) {
        BlockedKeyStatus.Builder status = BlockedKeyStatus.newBuilder().setOffset(wait.key().offset())
                .setWaiting(wait.key().waiting()).setDeliveries(wait.deliveryCount())
                .setWaitedMs(wait.waitedMs()).setBackingOff(wait.isBackingOff());
        BlockedKey.Name name = wait.key().name();
        return name == null ? status : status.setKey(name.prefix()).setKeyBytes(name.keyBytes());
    }
}
