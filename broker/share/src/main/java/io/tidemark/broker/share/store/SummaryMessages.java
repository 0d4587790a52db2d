package io.tidemark.broker.share.store;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.state.StateRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** ReadShareGroupStateSummary. */
final class SummaryMessages implements StateMessages<SummaryResult> {
    @Override
    public short version() {
        return 1;
    }

    @Override
    public ApiMessage request(String groupId, List<StateRequest<SummaryResult>> requests) {
        return new ReadShareGroupStateSummaryRequestData().setGroupId(groupId)
                .setTopics(StateMessages.byTopic(requests,
                        each -> new PartitionData().setPartition(each.partition().partition()),
                        (topic, partitions) -> new ReadStateSummaryData().setTopicId(topic)
                                .setPartitions(partitions)));
    }

    @Override
    public Map<SharePartitionId, SummaryResult> results(String groupId, ApiMessage response) {
        Map<SharePartitionId, SummaryResult> results = new HashMap<>();
        ((ReadShareGroupStateSummaryResponseData) response).results()
                .forEach(topic -> topic.partitions().forEach(
                        each -> results.put(new SharePartitionId(groupId, topic.topicId(), each.partition()),
                                result(each))));
        return results;
    }

    private static SummaryResult result(PartitionResult result) {
        Errors error = Errors.forCode(result.errorCode());
        return error == Errors.NONE
                ? new SummaryResult.Summary(result.stateEpoch(), result.leaderEpoch(), result.startOffset(),
                        result.deliveryCompleteCount())
                : new SummaryResult.Failed(error);
    }

    @Override
    public Errors error(SummaryResult result) {
        return result instanceof SummaryResult.Failed(Errors error) ? error : Errors.NONE;
    }
}
