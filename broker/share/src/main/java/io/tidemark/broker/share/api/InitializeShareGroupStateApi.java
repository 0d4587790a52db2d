package io.tidemark.broker.share.api;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.EpochField;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import java.util.List;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.InitializeStateResult;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * InitializeShareGroupState (key 83), version 0: begins the state of share partitions. The coordinator of a share group
 * sends it. A repetition with the same state epoch does not undo what a leader has written; in Kafka it does.
 */
final class InitializeShareGroupStateApi
        extends
            ShareStateApi<InitializeShareGroupStateRequestData, InitializeShareGroupStateResponseData, Errors> {
    InitializeShareGroupStateApi(ShareCoordinators coordinators) {
        super(ApiKeys.INITIALIZE_SHARE_GROUP_STATE, coordinators);
    }

    @Override
    InitializeShareGroupStateResponseData read(InitializeShareGroupStateRequestData request,
            List<Part<Errors>> parts) {
        InitializeShareGroupStateResponseData response = new InitializeShareGroupStateResponseData();
        for (InitializeStateData topic : servedTopics(request.groupId(), request.topics())) {
            InitializeStateResult results = new InitializeStateResult().setTopicId(topic.topicId());
            response.results().add(results);
            for (PartitionData each : topic.partitions()) {
                PartitionResult result = new PartitionResult().setPartition(each.partition());
                results.partitions().add(result);
                var id = new SharePartitionId(request.groupId(), topic.topicId(), each.partition());
                String problem = problem(each.partition(), each.stateEpoch(), each.startOffset());
                if (problem == null)
                    parts.add(new Part<>(
                            new StateRequest.Initialize(id, each.stateEpoch(), each.startOffset(),
                                    EpochField.GROUP_COORDINATOR.read(each)),
                            error -> result.setErrorCode(error.code()).setErrorMessage(message(error))));
                else
                    result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(problem);
            }
        }
        return response;
    }
}
