package io.tidemark.broker.share.api;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import java.util.List;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData.ReadStateSummaryResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ReadShareGroupStateSummary (key 87), versions 0 and 1: the state of share partitions in short. The coordinator of a
 * share group sends it to describe the group. The leader epoch in the request has no effect, as in Kafka.
 */
final class ReadShareGroupStateSummaryApi
        extends
            ShareStateApi<ReadShareGroupStateSummaryRequestData, ReadShareGroupStateSummaryResponseData, SummaryResult> {
    ReadShareGroupStateSummaryApi(ShareCoordinators coordinators) {
        super(ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY, coordinators);
    }

    @Override
    ReadShareGroupStateSummaryResponseData read(ReadShareGroupStateSummaryRequestData request,
            List<Part<SummaryResult>> parts) {
        ReadShareGroupStateSummaryResponseData response = new ReadShareGroupStateSummaryResponseData();
        for (ReadStateSummaryData topic : servedTopics(request.groupId(), request.topics())) {
            ReadStateSummaryResult results = new ReadStateSummaryResult().setTopicId(topic.topicId());
            response.results().add(results);
            for (PartitionData each : topic.partitions()) {
                PartitionResult result = new PartitionResult().setPartition(each.partition());
                results.partitions().add(result);
                var id = new SharePartitionId(request.groupId(), topic.topicId(), each.partition());
                String problem = problem(each.partition(), 0);
                if (problem == null)
                    parts.add(new Part<>(new StateRequest.Summarize(id), summary -> fill(result, summary)));
                else
                    result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(problem);
            }
        }
        return response;
    }

    private static void fill(PartitionResult result, SummaryResult summary) {
        switch (summary) {
            case SummaryResult.Failed(Errors error) -> result.setErrorCode(error.code())
                    .setErrorMessage(error.message());
            case SummaryResult.Summary known -> result.setStateEpoch(known.stateEpoch())
                    .setLeaderEpoch(known.leaderEpoch()).setStartOffset(known.startOffset())
                    .setDeliveryCompleteCount(known.deliveryCompleteCount());
        }
    }
}
