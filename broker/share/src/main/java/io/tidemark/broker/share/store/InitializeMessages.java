package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.GroupLeadership;
import io.tidemark.broker.share.state.StateRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** InitializeShareGroupState. */
final class InitializeMessages implements StateMessages<Errors> {
    @Override
    public short version() {
        return 0;
    }

    @Override
    public ApiMessage request(String groupId, List<StateRequest<Errors>> requests) {
        return new InitializeShareGroupStateRequestData().setGroupId(groupId).setTopics(StateMessages.byTopic(
                requests, each -> partition((StateRequest.Initialize) each),
                (topic, partitions) -> new InitializeStateData().setTopicId(topic)
                        .setPartitions(partitions)));
    }

    private static PartitionData partition(StateRequest.Initialize request) {
        return GroupLeadership.add(request.groupEpoch(),
                new PartitionData().setPartition(request.partition().partition())
                        .setStateEpoch(request.stateEpoch()).setStartOffset(request.startOffset()));
    }

    @Override
    public Map<SharePartitionId, Errors> results(String groupId, ApiMessage response) {
        Map<SharePartitionId, Errors> results = new HashMap<>();
        ((InitializeShareGroupStateResponseData) response).results()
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
