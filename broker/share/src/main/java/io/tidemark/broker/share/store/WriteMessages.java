package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.StartRewind;
import io.tidemark.broker.share.state.StateRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.StateBatch;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** WriteShareGroupState. */
final class WriteMessages implements StateMessages<Errors> {
    @Override
    public short version() {
        return 1;
    }

    @Override
    public ApiMessage request(String groupId, List<StateRequest<Errors>> requests) {
        return new WriteShareGroupStateRequestData().setGroupId(groupId).setTopics(StateMessages.byTopic(
                requests, each -> partition((StateRequest.Write) each),
                (topic, partitions) -> new WriteStateData().setTopicId(topic).setPartitions(partitions)));
    }

    private static PartitionData partition(StateRequest.Write request) {
        StateUpdate update = request.update();
        PartitionData data = new PartitionData().setPartition(request.partition().partition())
                .setStateEpoch(update.stateEpoch())
                .setLeaderEpoch(update.leaderEpoch()).setStartOffset(update.startOffset())
                .setDeliveryCompleteCount(update.deliveryCompleteCount())
                .setStateBatches(update.batches().stream()
                        .map(each -> new StateBatch().setFirstOffset(each.firstOffset())
                                .setLastOffset(each.lastOffset()).setDeliveryState(each.state().id())
                                .setDeliveryCount((short) each.deliveryCount()))
                        .toList());
        return StartRewind.add(update.isRewind(), data);
    }

    @Override
    public Map<SharePartitionId, Errors> results(String groupId, ApiMessage response) {
        Map<SharePartitionId, Errors> results = new HashMap<>();
        ((WriteShareGroupStateResponseData) response).results()
                .forEach(topic -> topic.partitions().forEach(
                        each -> results.put(new SharePartitionId(groupId, topic.topicId(), each.partition()),
                                Errors.forCode(each.errorCode()))));
        return results;
    }

    @Override
    public Errors error(Errors result) {
        return result;
    }
}
