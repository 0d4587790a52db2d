package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.share.ShareHeartbeat;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** ShareGroupHeartbeat (key 76), version 1: the only request by which members of a share group join, stay and leave. */
record ShareGroupHeartbeatApi(GroupCoordinators groups)
        implements
            ApiHandler<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.SHARE_GROUP_HEARTBEAT;
    }

    @Override
    public AccessRule<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> accessRule() {
        return RequiredRights
                .only(request -> GroupRights.ofMember(request.groupId(), request.subscribedTopicNames()));
    }

    @Override
    public void handle(ApiRequest<ShareGroupHeartbeatRequestData> request,
            Responder<ShareGroupHeartbeatResponseData> responder) {
        GroupClient client = GroupClient.of(request);
        groups.<ShareGroupHeartbeatResponseData>submit(request.body().groupId(),
                (machine, step, callback) -> machine.shares()
                        .heartbeat(new ShareHeartbeat(client, request.body(), callback), step),
                error -> new ShareGroupHeartbeatResponseData().setErrorCode(error.code()),
                responder::respond);
    }
}
