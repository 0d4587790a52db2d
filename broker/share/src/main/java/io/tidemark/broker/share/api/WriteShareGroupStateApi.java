package io.tidemark.broker.share.api;

import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.BatchFields;
import io.tidemark.broker.share.state.EpochField;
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
        extends
            ShareStateApi<WriteShareGroupStateRequestData, WriteShareGroupStateResponseData, Errors> {
    private static final List<DeliveryState> STATES = List.of(DeliveryState.values());

    WriteShareGroupStateApi(ShareCoordinators coordinators) {
        super(ApiKeys.WRITE_SHARE_GROUP_STATE, coordinators);
    }

    @Override
    WriteShareGroupStateResponseData read(WriteShareGroupStateRequestData request, List<Part<Errors>> parts) {
        WriteShareGroupStateResponseData response = new WriteShareGroupStateResponseData();
        for (WriteStateData topic : servedTopics(request.groupId(), request.topics())) {
            WriteStateResult results = new WriteStateResult().setTopicId(topic.topicId());
            response.results().add(results);
            for (PartitionData each : topic.partitions()) {
                PartitionResult result = new PartitionResult().setPartition(each.partition());
                results.partitions().add(result);
                var id = new SharePartitionId(request.groupId(), topic.topicId(), each.partition());
                String problem = problem(each);
                if (problem == null)
                    parts.add(new Part<>(new StateRequest.Write(id, update(each)),
                            error -> result.setErrorCode(error.code()).setErrorMessage(message(error))));
                else
                    result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(problem);
            }
        }
        return response;
    }

    private static StateUpdate update(PartitionData data) {
        return new StateUpdate(data.stateEpoch(), data.leaderEpoch(), data.startOffset(),
                data.deliveryCompleteCount(),
                data.stateBatches().stream()
                        .map(each -> BatchFields.read(each.firstOffset(), each.lastOffset(),
                                each.deliveryState(), each.deliveryCount(), each.unknownTaggedFields()))
                        .toList(),
                StartRewind.read(data), EpochField.REDRIVE_STEP.read(data));
    }

    private static @Nullable String problem(PartitionData data) {
        String problem = problem(data.partition(), Math.min(data.stateEpoch(), data.leaderEpoch()),
                data.startOffset());
        return problem == null && !data.stateBatches().stream().allMatch(WriteShareGroupStateApi::isValid)
                ? "A batch has no valid offsets, delivery state or delivery count."
                : problem;
    }

    private static boolean isValid(WriteShareGroupStateRequestData.StateBatch batch) {
        return batch.firstOffset() >= 0 && batch.firstOffset() <= batch.lastOffset()
                && batch.lastOffset() < Long.MAX_VALUE && batch.deliveryCount() >= 0
                && STATES.stream().anyMatch(each -> each.id() == batch.deliveryState());
    }
}
