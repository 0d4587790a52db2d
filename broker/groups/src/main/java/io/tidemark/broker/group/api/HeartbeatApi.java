package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Heartbeat (key 12), versions 0 to 4: keeps a member's session alive; the response reports whether it has to rejoin.
 */
public record HeartbeatApi(GroupCoordinators groups)
        implements
            ApiHandler<HeartbeatRequestData, HeartbeatResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.HEARTBEAT;
    }

    @Override
    public AccessRule<HeartbeatRequestData, HeartbeatResponseData> accessRule() {
        return RequiredRights.one(request -> GroupRights.read(request.groupId()));
    }

    @Override
    public void handle(ApiRequest<HeartbeatRequestData> request, Responder<HeartbeatResponseData> responder) {
        groups.submit(request.body().groupId(),
                (machine, step, callback) -> callback
                        .accept(machine.heartbeat(request.body(), step)),
                error -> new HeartbeatResponseData().setErrorCode(whileLoading(error).code()),
                responder::respond);
    }

    /** Hides that the coordinator is loading, which clients treat as a fatal error of this request. */
    private static Errors whileLoading(Errors error) {
        return error == Errors.COORDINATOR_LOAD_IN_PROGRESS ? Errors.NONE : error;
    }
}
