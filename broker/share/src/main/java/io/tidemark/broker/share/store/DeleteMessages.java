package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.GroupLeadership;
import io.tidemark.broker.share.state.StateRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** DeleteShareGroupState. */
final class DeleteMessages implements StateMessages<Errors> {
    @Override
    public short version() {
        return 0;
    }

    @Override
    public ApiMessage request(String groupId, List<StateRequest<Errors>> requests) {
        return new DeleteShareGroupStateRequestData().setGroupId(groupId).setTopics(StateMessages.byTopic(
                requests, each -> GroupLeadership.add(((StateRequest.Delete) each).groupEpoch(),
                        new PartitionData().setPartition(each.partition().partition())),
                (topic, partitions) -> new DeleteStateData().setTopicId(topic).setPartitions(partitions)));
    }

    @Override
    public Map<SharePartitionId, Errors> results(String groupId, ApiMessage response) {
        Map<SharePartitionId, Errors> results = new HashMap<>();
        ((DeleteShareGroupStateResponseData) response).results()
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
