package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DescribeGroups (key 15), versions 0 to 6: the members of classic groups, and their assignments. */
public final class DescribeGroupsApi
        implements
            ApiHandler<DescribeGroupsRequestData, DescribeGroupsResponseData> {
    private final GroupCoordinators groups;

    public DescribeGroupsApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    @Override
    public void handle(ApiRequest<DescribeGroupsRequestData> request,
            Responder<DescribeGroupsResponseData> responder) {
        int operations = request.body().includeAuthorizedOperations() ? AuthorizedOperations.ON_GROUP
                : AuthorizedOperations.NOT_REQUESTED;
        FanOut.<String, DescribedGroup>run(request.body().groups(),
                (groupId, callback) -> groups.submit(groupId,
                        (machine, step, done) -> done
                                .accept(machine.classic().describe(groupId, request.version(), step)),
                        error -> refusal(groupId, error), callback),
                described -> {
                    described.forEach(each -> each.setAuthorizedOperations(operations));
                    responder.respond(new DescribeGroupsResponseData().setGroups(described));
                });
    }

    private static DescribedGroup refusal(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }
}
