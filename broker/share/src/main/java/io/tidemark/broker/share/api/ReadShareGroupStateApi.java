package io.tidemark.broker.share.api;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.state.BatchFields;
import io.tidemark.broker.share.state.EpochField;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.StateBatch;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ReadShareGroupState (key 84), version 0: the state of share partitions, for their new leaders, and the end of what
 * earlier leaders may write. If the response would be too large, the rest of the partitions has
 * COORDINATOR_NOT_AVAILABLE, and the leader repeats the request for them.
 */
final class ReadShareGroupStateApi
        extends
            ShareStateApi<ReadShareGroupStateRequestData, ReadShareGroupStateResponseData, ReadResult> {
    /** The most batches in a response, unless a single partition has more; each has 20 bytes, or 31 with a pause. */
    static final int MAX_BATCHES = 20_000;

    ReadShareGroupStateApi(ShareCoordinators coordinators) {
        super(ApiKeys.READ_SHARE_GROUP_STATE, coordinators);
    }

    @Override
    ReadShareGroupStateResponseData read(ReadShareGroupStateRequestData request,
            List<Part<ReadResult>> parts) {
        ReadShareGroupStateResponseData response = new ReadShareGroupStateResponseData();
        AtomicInteger batches = new AtomicInteger();
        for (ReadStateData topic : servedTopics(request.groupId(), request.topics())) {
            ReadStateResult results = new ReadStateResult().setTopicId(topic.topicId());
            response.results().add(results);
            for (PartitionData each : topic.partitions()) {
                PartitionResult result = new PartitionResult().setPartition(each.partition());
                results.partitions().add(result);
                var id = new SharePartitionId(request.groupId(), topic.topicId(), each.partition());
                String problem = problem(each.partition(), each.leaderEpoch());
                if (problem == null)
                    parts.add(new Part<>(new StateRequest.Read(id, each.leaderEpoch()),
                            read -> fill(result, read, batches)));
                else
                    result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(problem);
            }
        }
        return response;
    }

    /** @param batches counts those in the response */
    private static void fill(PartitionResult result, ReadResult read, AtomicInteger batches) {
        switch (read) {
            case ReadResult.Failed(Errors error) ->
                result.setErrorCode(error.code()).setErrorMessage(message(error));
            case ReadResult.Found(ShareState state) when batches.get() > 0
                    && batches.get() + state.batches().size() > MAX_BATCHES ->
                result.setErrorCode(Errors.COORDINATOR_NOT_AVAILABLE.code())
                        .setErrorMessage("The response is too large to include it.");
            case ReadResult.Found(ShareState state) -> {
                batches.addAndGet(state.batches().size());
                // Tagged fields must be in the order of their numbers.
                EpochField.WRITER.add(state.writerEpoch(), result);
                EpochField.REDRIVE_STEP.add(state.redriveStep(), result).setStateEpoch(state.stateEpoch())
                        .setStartOffset(state.startOffset())
                        .setStateBatches(state.batches().stream()
                                .map(each -> BatchFields.add(each,
                                        new StateBatch().setFirstOffset(each.firstOffset())
                                                .setLastOffset(each.lastOffset())
                                                .setDeliveryState(each.state().id())
                                                .setDeliveryCount((short) each.deliveryCount())))
                                .toList());
            }
        }
    }
}
