package io.tidemark.broker.share.api;

import io.tidemark.broker.access.InterBrokerApi;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.StateBatch;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * ReadShareGroupState (key 84), version 0: the state of share partitions, for their new leaders, and the end of what
 * earlier leaders may write. If the response would be too large, the rest of the partitions has
 * COORDINATOR_NOT_AVAILABLE, and the leader repeats the request for them.
 */
final class ReadShareGroupStateApi
        implements
            InterBrokerApi<ReadShareGroupStateRequestData, ReadShareGroupStateResponseData> {
    /** The most batches in a response, unless a single partition has more; each has 20 bytes. */
    static final int MAX_BATCHES = 20_000;

    /** A response that is being built, on one thread after the other. */
    private static final class Response {
        private final ReadShareGroupStateResponseData body = new ReadShareGroupStateResponseData();
        private final StateRequests<ReadResult> parts = new StateRequests<>();
        private int batches;

        void add(String groupId, ReadStateData topic) {
            ReadStateResult results = new ReadStateResult().setTopicId(topic.topicId());
            body.results().add(results);
            for (PartitionData each : topic.partitions()) {
                PartitionResult result = new PartitionResult().setPartition(each.partition());
                results.partitions().add(result);
                String mistake = StateRequests.mistake(each.partition(), each.leaderEpoch());
                if (mistake == null)
                    parts.add(new StateRequest.Read(
                            new SharePartitionId(groupId, topic.topicId(), each.partition()),
                            each.leaderEpoch()), read -> fill(result, read));
                else
                    fail(result, Errors.INVALID_REQUEST, mistake);
            }
        }

        private void fill(PartitionResult result, ReadResult read) {
            switch (read) {
                case ReadResult.Failed(Errors error) -> fail(result, error, StateRequests.message(error));
                case ReadResult.Found(ShareState state) when batches > 0
                        && batches + state.batches().size() > MAX_BATCHES ->
                    fail(result, Errors.COORDINATOR_NOT_AVAILABLE,
                            "The response is too large to include it.");
                case ReadResult.Found(ShareState state) -> {
                    batches += state.batches().size();
                    fill(result, state);
                }
            }
        }

        private static void fill(PartitionResult result, ShareState state) {
            result.setStateEpoch(state.stateEpoch()).setStartOffset(state.startOffset())
                    .setStateBatches(state.batches().stream()
                            .map(each -> new StateBatch().setFirstOffset(each.firstOffset())
                                    .setLastOffset(each.lastOffset()).setDeliveryState(each.state().id())
                                    .setDeliveryCount((short) each.deliveryCount()))
                            .toList());
        }

        private static void fail(PartitionResult result, Errors error, @Nullable String message) {
            result.setErrorCode(error.code()).setErrorMessage(message);
        }
    }

    private final ShareCoordinators coordinators;

    ReadShareGroupStateApi(ShareCoordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.READ_SHARE_GROUP_STATE;
    }

    @Override
    public void handle(ApiRequest<ReadShareGroupStateRequestData> request,
            Responder<ReadShareGroupStateResponseData> responder) {
        Response response = new Response();
        String groupId = request.body().groupId();
        if (ShareCoordinators.isPossible(groupId))
            request.body().topics().forEach(topic -> response.add(groupId, topic));
        response.parts.serve(coordinators, request.body(), () -> responder.respond(response.body));
    }
}
