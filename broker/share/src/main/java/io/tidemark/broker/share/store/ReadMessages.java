package io.tidemark.broker.share.store;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.state.StateRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** ReadShareGroupState. */
final class ReadMessages implements StateMessages<ReadResult> {
    @Override
    public short version() {
        return 0;
    }

    @Override
    public ApiMessage request(String groupId, List<StateRequest<ReadResult>> requests) {
        return new ReadShareGroupStateRequestData().setGroupId(groupId).setTopics(StateMessages.byTopic(
                requests,
                each -> new PartitionData().setPartition(each.partition().partition())
                        .setLeaderEpoch(((StateRequest.Read) each).leaderEpoch()),
                (topic, partitions) -> new ReadStateData().setTopicId(topic).setPartitions(partitions)));
    }

    @Override
    public Map<SharePartitionId, ReadResult> results(String groupId, ApiMessage response) {
        Map<SharePartitionId, ReadResult> results = new HashMap<>();
        ((ReadShareGroupStateResponseData) response).results().forEach(topic -> topic.partitions().forEach(
                each -> results.put(new SharePartitionId(groupId, topic.topicId(), each.partition()),
                        result(each))));
        return results;
    }

    private static ReadResult result(PartitionResult result) {
        if (result.errorCode() != Errors.NONE.code())
            return new ReadResult.Failed(Errors.forCode(result.errorCode()));
        return new ReadResult.Found(new ShareState(result.stateEpoch(), result.startOffset(),
                result.stateBatches().stream()
                        .map(each -> new StateBatch(each.firstOffset(), each.lastOffset(),
                                DeliveryState.of(each.deliveryState()), each.deliveryCount()))
                        .toList()));
    }

    @Override
    public Errors error(ReadResult result) {
        return result instanceof ReadResult.Failed(Errors error) ? error : Errors.NONE;
    }
}
