package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * LeaveGroup (key 13), versions 0 to 5: removes members from a group; from version 3 on several at once, static
 * members by their instance ids.
 */
public record LeaveGroupApi(GroupCoordinators groups)
        implements
            ApiHandler<LeaveGroupRequestData, LeaveGroupResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.LEAVE_GROUP;
    }

    @Override
    public AccessRule<LeaveGroupRequestData, LeaveGroupResponseData> accessRule() {
        return RequiredRights.one(request -> GroupRights.of(key(), request.groupId()));
    }

    @Override
    public void handle(ApiRequest<LeaveGroupRequestData> request,
            Responder<LeaveGroupResponseData> responder) {
        groups.submit(request.body().groupId(),
                (machine, step, callback) -> machine.leave(request.body(), request.version(), callback, step),
                error -> new LeaveGroupResponseData().setErrorCode(error.code()), responder::respond);
    }
}
