package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** AlterShareGroupOffsets (key 91), version 0: sets where a share group without members begins to read. */
final class AlterShareGroupOffsetsApi
        implements
            ApiHandler<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> {
    private final GroupCoordinators groups;

    AlterShareGroupOffsetsApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.ALTER_SHARE_GROUP_OFFSETS;
    }

    @Override
    public void handle(ApiRequest<AlterShareGroupOffsetsRequestData> request,
            Responder<AlterShareGroupOffsetsResponseData> responder) {
        if (request.body().groupId().isEmpty())
            responder.respond(refusal(Errors.INVALID_GROUP_ID));
        else
            groups.<AlterShareGroupOffsetsResponseData>submit(request.body().groupId(),
                    (machine, step, callback) -> machine.shares().alterOffsets(request.body(), callback,
                            step),
                    AlterShareGroupOffsetsApi::refusal, responder::respond);
    }

    private static AlterShareGroupOffsetsResponseData refusal(Errors error) {
        return new AlterShareGroupOffsetsResponseData().setErrorCode(error.code())
                .setErrorMessage(error.message());
    }
}
