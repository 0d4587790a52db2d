package io.tidemark.broker.share.api;

import io.tidemark.broker.access.InterBrokerApi;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.GroupLeadership;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.InitializeStateResult;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * InitializeShareGroupState (key 83), version 0: begins the state of share partitions. The coordinator of a share group
 * sends it. A repetition with the same state epoch does not undo what a leader has written; in Kafka it does.
 */
final class InitializeShareGroupStateApi
        implements
            InterBrokerApi<InitializeShareGroupStateRequestData, InitializeShareGroupStateResponseData> {
    private final ShareCoordinators coordinators;

    InitializeShareGroupStateApi(ShareCoordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.INITIALIZE_SHARE_GROUP_STATE;
    }

    @Override
    public void handle(ApiRequest<InitializeShareGroupStateRequestData> request,
            Responder<InitializeShareGroupStateResponseData> responder) {
        InitializeShareGroupStateResponseData response = new InitializeShareGroupStateResponseData();
        StateRequests<Errors> parts = new StateRequests<>();
        String groupId = request.body().groupId();
        if (ShareCoordinators.isPossible(groupId))
            request.body().topics().forEach(topic -> response.results().add(read(groupId, topic, parts)));
        parts.serve(coordinators, request.body(), () -> responder.respond(response));
    }

    private static InitializeStateResult read(String groupId, InitializeStateData topic,
            StateRequests<Errors> parts) {
        InitializeStateResult results = new InitializeStateResult().setTopicId(topic.topicId());
        for (PartitionData each : topic.partitions()) {
            PartitionResult result = new PartitionResult().setPartition(each.partition());
            results.partitions().add(result);
            String mistake = mistake(each);
            if (mistake == null)
                parts.add(new StateRequest.Initialize(
                        new SharePartitionId(groupId, topic.topicId(), each.partition()), each.stateEpoch(),
                        each.startOffset(), GroupLeadership.read(each)),
                        error -> fill(result, error, StateRequests.message(error)));
            else
                fill(result, Errors.INVALID_REQUEST, mistake);
        }
        return results;
    }

    private static @Nullable String mistake(PartitionData data) {
        String mistake = StateRequests.mistake(data.partition(), data.stateEpoch());
        return mistake == null ? StateRequests.mistake(data.startOffset()) : mistake;
    }

    private static void fill(PartitionResult result, Errors error, @Nullable String message) {
        result.setErrorCode(error.code()).setErrorMessage(message);
    }
}
