package io.tidemark.broker.share.api;

import io.tidemark.broker.access.InterBrokerApi;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StartRewind;
import io.tidemark.broker.share.state.StateRequest;
import java.util.List;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.WriteStateResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * WriteShareGroupState (key 85), versions 0 and 1: changes the state of share partitions. The leaders of the partitions
 * send it. A write with another state epoch than the stored one is refused; Kafka accepts a greater one.
 */
final class WriteShareGroupStateApi
        implements
            InterBrokerApi<WriteShareGroupStateRequestData, WriteShareGroupStateResponseData> {
    private static final List<DeliveryState> STATES = List.of(DeliveryState.values());

    private final ShareCoordinators coordinators;

    WriteShareGroupStateApi(ShareCoordinators coordinators) {
        this.coordinators = coordinators;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.WRITE_SHARE_GROUP_STATE;
    }

    @Override
    public void handle(ApiRequest<WriteShareGroupStateRequestData> request,
            Responder<WriteShareGroupStateResponseData> responder) {
        WriteShareGroupStateResponseData response = new WriteShareGroupStateResponseData();
        StateRequests<Errors> parts = new StateRequests<>();
        String groupId = request.body().groupId();
        if (ShareCoordinators.isPossible(groupId))
            request.body().topics().forEach(topic -> response.results().add(read(groupId, topic, parts)));
        parts.serve(coordinators, request.body(), () -> responder.respond(response));
    }

    private static WriteStateResult read(String groupId, WriteStateData topic, StateRequests<Errors> parts) {
        WriteStateResult results = new WriteStateResult().setTopicId(topic.topicId());
        for (PartitionData each : topic.partitions()) {
            PartitionResult result = new PartitionResult().setPartition(each.partition());
            results.partitions().add(result);
            String mistake = mistake(each);
            if (mistake == null)
                parts.add(new StateRequest.Write(
                        new SharePartitionId(groupId, topic.topicId(), each.partition()), update(each)),
                        error -> fill(result, error, StateRequests.message(error)));
            else
                fill(result, Errors.INVALID_REQUEST, mistake);
        }
        return results;
    }

    private static StateUpdate update(PartitionData data) {
        return new StateUpdate(data.stateEpoch(), data.leaderEpoch(), data.startOffset(),
                data.deliveryCompleteCount(),
                data.stateBatches().stream()
                        .map(each -> new StateBatch(each.firstOffset(), each.lastOffset(),
                                DeliveryState.of(each.deliveryState()), each.deliveryCount()))
                        .toList(),
                StartRewind.read(data));
    }

    private static @Nullable String mistake(PartitionData data) {
        String mistake = StateRequests.mistake(data.partition(),
                Math.min(data.stateEpoch(), data.leaderEpoch()));
        if (mistake == null)
            mistake = StateRequests.mistake(data.startOffset());
        return mistake == null && !data.stateBatches().stream().allMatch(WriteShareGroupStateApi::isValid)
                ? "A batch has no valid offsets, delivery state or delivery count."
                : mistake;
    }

    private static boolean isValid(WriteShareGroupStateRequestData.StateBatch batch) {
        return batch.firstOffset() >= 0 && batch.firstOffset() <= batch.lastOffset()
                && batch.lastOffset() < Long.MAX_VALUE && batch.deliveryCount() >= 0
                && STATES.stream().anyMatch(each -> each.id() == batch.deliveryState());
    }

    private static void fill(PartitionResult result, Errors error, @Nullable String message) {
        result.setErrorCode(error.code()).setErrorMessage(message);
    }
}
