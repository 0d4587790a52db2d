package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DeleteShareGroupOffsets (key 92), version 0: deletes the offsets of topics, of a share group without members. */
final class DeleteShareGroupOffsetsApi
        implements
            ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {
    private final GroupCoordinators groups;

    DeleteShareGroupOffsetsApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_SHARE_GROUP_OFFSETS;
    }

    @Override
    public void handle(ApiRequest<DeleteShareGroupOffsetsRequestData> request,
            Responder<DeleteShareGroupOffsetsResponseData> responder) {
        if (request.body().groupId().isEmpty())
            responder.respond(refusal(Errors.INVALID_GROUP_ID));
        else
            groups.<DeleteShareGroupOffsetsResponseData>submit(request.body().groupId(),
                    (machine, step, callback) -> machine.shares().deleteOffsets(request.body(), callback,
                            step),
                    DeleteShareGroupOffsetsApi::refusal, responder::respond);
    }

    private static DeleteShareGroupOffsetsResponseData refusal(Errors error) {
        return new DeleteShareGroupOffsetsResponseData().setErrorCode(error.code())
                .setErrorMessage(error.message());
    }
}
