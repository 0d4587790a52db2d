package io.tidemark.broker.share.api;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.EpochField;
import io.tidemark.broker.share.state.ShareCoordinators;
import io.tidemark.broker.share.state.StateRequest;
import java.util.List;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.DeleteStateResult;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DeleteShareGroupState (key 86), version 0: deletes the state of share partitions. The coordinator of a share group
 * sends it.
 */
final class DeleteShareGroupStateApi
        extends
            ShareStateApi<DeleteShareGroupStateRequestData, DeleteShareGroupStateResponseData, Errors> {
    DeleteShareGroupStateApi(ShareCoordinators coordinators) {
        super(ApiKeys.DELETE_SHARE_GROUP_STATE, coordinators);
    }

    @Override
    DeleteShareGroupStateResponseData read(DeleteShareGroupStateRequestData request,
            List<Part<Errors>> parts) {
        DeleteShareGroupStateResponseData response = new DeleteShareGroupStateResponseData();
        for (DeleteStateData topic : servedTopics(request.groupId(), request.topics())) {
            DeleteStateResult results = new DeleteStateResult().setTopicId(topic.topicId());
            response.results().add(results);
            for (PartitionData each : topic.partitions()) {
                PartitionResult result = new PartitionResult().setPartition(each.partition());
                results.partitions().add(result);
                var id = new SharePartitionId(request.groupId(), topic.topicId(), each.partition());
                String problem = problem(each.partition(), 0);
                if (problem == null)
                    parts.add(new Part<>(new StateRequest.Delete(id, EpochField.GROUP_COORDINATOR.read(each)),
                            error -> result.setErrorCode(error.code()).setErrorMessage(message(error))));
                else
                    result.setErrorCode(Errors.INVALID_REQUEST.code()).setErrorMessage(problem);
            }
        }
        return response;
    }
}
