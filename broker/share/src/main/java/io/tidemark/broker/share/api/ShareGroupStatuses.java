package io.tidemark.broker.share.api;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.InFlightSummary;
import io.tidemark.broker.share.partition.RecordCondition.Phase;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.ShareGroupStatus;
import io.tidemark.common.status.SharePartitionStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;

/** Describes what share groups have in flight on the node. Safe on any thread. */
final class ShareGroupStatuses {
    private final SharePartitions partitions;

    ShareGroupStatuses(SharePartitions partitions) {
        this.partitions = partitions;
    }

    /**
     * Adds the requested groups to a response.
     *
     * @param done called once, on any thread
     */
    void addTo(NodeStatusResponse.Builder response, List<String> requested, Runnable done) {
        List<String> groups = requested.stream().distinct().limit(NodeStatusApi.MAX_SHARE_GROUPS).toList();
        if (groups.isEmpty()) {
            done.run();
            return;
        }
        partitions.summarize(groups, found -> {
            add(response, groups, found);
            done.run();
        });
    }

    private void add(NodeStatusResponse.Builder response, List<String> groups,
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
                group.addPartitions(toStatus(named, summary));
        }
        byGroup.values().forEach(response::addShareGroups);
    }

    private static SharePartitionStatus toStatus(TopicIdPartition partition, InFlightSummary summary) {
        SharePartitionStatus.Builder status = SharePartitionStatus.newBuilder().setTopic(partition.topic())
                .setPartition(partition.partition()).setStartOffset(summary.startOffset())
                .setEndOffset(summary.endOffset()).setAcquired(summary.count(Phase.ACQUIRED))
                .setAvailable(summary.count(Phase.AVAILABLE))
                .setAcknowledged(summary.count(Phase.ACKNOWLEDGED))
                .setArchiving(summary.count(Phase.ARCHIVING)).setArchived(summary.count(Phase.ARCHIVED))
                .setBackingOff(summary.backingOff()).addAllDeliveries(summary.deliveries());
        summary.oldestMs().ifPresent(status::setOldestAcquisitionMs);
        return status.build();
    }
}
