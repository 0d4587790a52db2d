package io.tidemark.broker.group.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * JoinGroup (key 11), versions 0 to 9: a member joins or rejoins its group. The response is delayed until all members
 * have joined, at most for the members' rebalance timeout.
 */
public record JoinGroupApi(GroupCoordinators groups)
        implements
            ApiHandler<JoinGroupRequestData, JoinGroupResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.JOIN_GROUP;
    }

    @Override
    public AccessRule<JoinGroupRequestData, JoinGroupResponseData> accessRule() {
        return RequiredRights.one(request -> GroupRights.read(request.groupId()));
    }

    @Override
    public void handle(ApiRequest<JoinGroupRequestData> request, Responder<JoinGroupResponseData> responder) {
        GroupClient client = GroupClient.of(request);
        groups.submit(request.body().groupId(),
                (machine, step, callback) -> machine.join(client, request.body(), callback, step),
                error -> refusal(request.body(), error), responder::respond);
    }

    private static JoinGroupResponseData refusal(JoinGroupRequestData request, Errors error) {
        return new JoinGroupResponseData().setErrorCode(error.code()).setMemberId(request.memberId());
    }
}
