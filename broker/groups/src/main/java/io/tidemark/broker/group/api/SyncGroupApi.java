package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * SyncGroup (key 14), versions 0 to 5: the leader of a group sends the assignments, and each member receives its own.
 * The responses are delayed until the assignments are committed to the log.
 */
public record SyncGroupApi(GroupCoordinators groups)
        implements
            ApiHandler<SyncGroupRequestData, SyncGroupResponseData> {
    /** From this version on members send the protocol that they expect the group to use (KIP-559). */
    private static final short FIRST_WITH_PROTOCOL = 5;

    @Override
    public ApiKeys key() {
        return ApiKeys.SYNC_GROUP;
    }

    @Override
    public AccessRule<SyncGroupRequestData, SyncGroupResponseData> accessRule() {
        return RequiredRights.one(request -> GroupRights.read(request.groupId()));
    }

    @Override
    public void handle(ApiRequest<SyncGroupRequestData> request, Responder<SyncGroupResponseData> responder) {
        if (request.version() >= FIRST_WITH_PROTOCOL
                && (request.body().protocolType() == null || request.body().protocolName() == null)) {
            responder.respond(new SyncGroupResponseData()
                    .setErrorCode(Errors.INCONSISTENT_GROUP_PROTOCOL.code()));
            return;
        }
        groups.submit(request.body().groupId(),
                (machine, step, callback) -> machine.sync(request.body(), callback, step),
                error -> new SyncGroupResponseData().setErrorCode(whileLoading(error).code()),
                responder::respond);
    }

    /**
     * Maps the error of a coordinator that is loading, which clients treat as fatal. The coordinator does not know
     * the rebalance in progress, so the members have to rejoin.
     */
    private static Errors whileLoading(Errors error) {
        return error == Errors.COORDINATOR_LOAD_IN_PROGRESS ? Errors.REBALANCE_IN_PROGRESS : error;
    }
}
