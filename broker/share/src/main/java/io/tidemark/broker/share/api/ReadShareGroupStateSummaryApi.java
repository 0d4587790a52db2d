package io.tidemark.broker.share.api;

import io.tidemark.broker.access.InterBrokerApi;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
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
        implements
            InterBrokerApi<ReadShareGroupStateSummaryRequestData, ReadShareGroupStateSummaryResponseData> {
    private final ShareCoordinators coordinators;

    ReadShareGroupStateSummaryApi(ShareCoordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY;
    }

    @Override
    public void handle(ApiRequest<ReadShareGroupStateSummaryRequestData> request,
            Responder<ReadShareGroupStateSummaryResponseData> responder) {
        ReadShareGroupStateSummaryResponseData response = new ReadShareGroupStateSummaryResponseData();
        StateRequests<SummaryResult> parts = new StateRequests<>();
        String groupId = request.body().groupId();
        if (ShareCoordinators.isPossible(groupId))
            request.body().topics().forEach(topic -> response.results().add(read(groupId, topic, parts)));
        parts.serve(coordinators, request.body(), () -> responder.respond(response));
    }

    private static ReadStateSummaryResult read(String groupId, ReadStateSummaryData topic,
            StateRequests<SummaryResult> parts) {
        ReadStateSummaryResult results = new ReadStateSummaryResult().setTopicId(topic.topicId());
        for (PartitionData each : topic.partitions()) {
            PartitionResult result = new PartitionResult().setPartition(each.partition());
            results.partitions().add(result);
            String mistake = StateRequests.mistake(each.partition(), 0);
            if (mistake == null)
                parts.add(new StateRequest.Summarize(
                        new SharePartitionId(groupId, topic.topicId(), each.partition())),
                        summary -> fill(result, summary));
            else
                result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(mistake);
        }
        return results;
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
