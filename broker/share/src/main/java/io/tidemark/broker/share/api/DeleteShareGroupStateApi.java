package io.tidemark.broker.share.api;

import io.tidemark.broker.access.InterBrokerApi;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.GroupLeadership;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.DeleteStateResult;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * DeleteShareGroupState (key 86), version 0: deletes the state of share partitions. The coordinator of a share group
 * sends it.
 */
final class DeleteShareGroupStateApi
        implements
            InterBrokerApi<DeleteShareGroupStateRequestData, DeleteShareGroupStateResponseData> {
    private final ShareCoordinators coordinators;

    DeleteShareGroupStateApi(ShareCoordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_SHARE_GROUP_STATE;
    }

    @Override
    public void handle(ApiRequest<DeleteShareGroupStateRequestData> request,
            Responder<DeleteShareGroupStateResponseData> responder) {
        DeleteShareGroupStateResponseData response = new DeleteShareGroupStateResponseData();
        StateRequests<Errors> parts = new StateRequests<>();
        String groupId = request.body().groupId();
        if (ShareCoordinators.isPossible(groupId))
            request.body().topics().forEach(topic -> response.results().add(read(groupId, topic, parts)));
        parts.serve(coordinators, request.body(), () -> responder.respond(response));
    }

    private static DeleteStateResult read(String groupId, DeleteStateData topic,
            StateRequests<Errors> parts) {
        DeleteStateResult results = new DeleteStateResult().setTopicId(topic.topicId());
        for (PartitionData each : topic.partitions()) {
            PartitionResult result = new PartitionResult().setPartition(each.partition());
            results.partitions().add(result);
            String mistake = StateRequests.mistake(each.partition(), 0);
            if (mistake == null)
                parts.add(new StateRequest.Delete(
                        new SharePartitionId(groupId, topic.topicId(), each.partition()),
                        GroupLeadership.read(each)),
                        error -> fill(result, error, StateRequests.message(error)));
            else
                fill(result, Errors.INVALID_REQUEST, mistake);
        }
        return results;
    }

    private static void fill(PartitionResult result, Errors error, @Nullable String message) {
        result.setErrorCode(error.code()).setErrorMessage(message);
    }
}
