package io.tidemark.broker.share.api;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.net.SegmentRegion;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.AcquiredRange;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.broker.share.partition.TakenRecords;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ShareFetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The parts of the response to a ShareFetch: the results of the acknowledgements, and the records. Each part is set
 * once, by the thread that knows it; the response is built after both.
 */
final class ShareFetchAnswer {
    private static final String NO_STATE = "The share group has no state for this partition: it does not subscribe to the"
            + " topic, or its state was deleted.";

    private final Supplier<ClusterImage> images;
    private final SharePartitions partitions;
    private final ApiRequest<ShareFetchRequestData> request;
    private final String groupId;
    private Map<SharePartitionId, Errors> refused = Map.of();
    private Map<AcknowledgementBatches, Errors> acknowledged = Map.of();
    private Map<TopicIdPartition, TakenRecords> taken = Map.of();

    ShareFetchAnswer(Supplier<ClusterImage> images, SharePartitions partitions,
            ApiRequest<ShareFetchRequestData> request, String groupId) {
        this.images = images;
        this.partitions = partitions;
        this.request = request;
        this.groupId = groupId;
    }

    /** Sets the partitions that do not exist, or that the client may not read. */
    void refused(Map<SharePartitionId, Errors> errors) {
        refused = errors;
    }

    void acknowledged(Map<AcknowledgementBatches, Errors> results) {
        acknowledged = results;
    }

    void taken(Map<TopicIdPartition, TakenRecords> records) {
        taken = records;
    }

    ShareFetchResponseData build() {
        Map<SharePartitionId, PartitionData> parts = new LinkedHashMap<>();
        refused.forEach((id, error) -> part(parts, id).setErrorCode(error.code()));
        acknowledged.forEach((batches, error) -> part(parts, batches.partition())
                .setAcknowledgeErrorCode(error.code()));
        taken.forEach((partition, records) -> part(parts,
                new SharePartitionId(groupId, partition.topicId(), partition.partition()))
                .setErrorCode(records.error().code())
                .setErrorMessage(records.error() == Errors.UNKNOWN_SERVER_ERROR ? NO_STATE : null)
                .setRecords(
                        records.region() == null ? MemoryRecords.EMPTY : new SegmentRegion(records.region()))
                .setAcquiredRecords(records.acquired().stream().map(ShareFetchAnswer::toResponse).toList()));
        ShareFetchResponseData response = new ShareFetchResponseData()
                .setAcquisitionLockTimeoutMs(partitions.lockMs(groupId));
        LeaderHints hints = new LeaderHints(
                new ClusterView(images.get(), request.connection().listenerName()));
        parts.forEach((id, data) -> {
            addLeader(id, data, hints);
            topic(response, id).partitions().add(data);
        });
        for (LeaderHints.Endpoint each : hints.endpoints())
            response.nodeEndpoints().add(new NodeEndpoint().setNodeId(each.nodeId())
                    .setHost(each.address().getHost()).setPort(each.address().getPort())
                    .setRack(each.rack().isEmpty() ? null : each.rack()));
        return response;
    }

    private static PartitionData part(Map<SharePartitionId, PartitionData> parts, SharePartitionId id) {
        return parts.computeIfAbsent(id,
                _ -> new PartitionData().setPartitionIndex(id.partition()).setRecords(MemoryRecords.EMPTY));
    }

    private static AcquiredRecords toResponse(AcquiredRange range) {
        return new AcquiredRecords().setFirstOffset(range.first()).setLastOffset(range.last())
                .setDeliveryCount((short) Math.min(range.deliveryCount(), Short.MAX_VALUE));
    }

    private static ShareFetchableTopicResponse topic(ShareFetchResponseData response, SharePartitionId id) {
        ShareFetchableTopicResponse topic = response.responses().find(id.topicId());
        if (topic != null)
            return topic;
        ShareFetchableTopicResponse added = new ShareFetchableTopicResponse().setTopicId(id.topicId());
        response.responses().add(added);
        return added;
    }

    private void addLeader(SharePartitionId id, PartitionData data, LeaderHints hints) {
        short notLeader = Errors.NOT_LEADER_OR_FOLLOWER.code();
        PartitionImage leader = data.errorCode() == notLeader || data.acknowledgeErrorCode() == notLeader
                ? partitions.image(id)
                : null;
        if (leader == null)
            return;
        data.setCurrentLeader(
                new LeaderIdAndEpoch().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch()));
        hints.add(leader);
    }
}
