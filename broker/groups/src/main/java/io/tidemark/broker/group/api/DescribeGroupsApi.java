package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.ApiOperations;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.resource.ResourceType;

/** DescribeGroups (key 15), versions 0 to 6: the members of classic groups, and their assignments. */
public record DescribeGroupsApi(GroupCoordinators groups)
        implements
            ApiHandler<DescribeGroupsRequestData, DescribeGroupsResponseData> {
    private static final AccessRule<DescribeGroupsRequestData, DescribeGroupsResponseData> OF_GROUPS = new NamedResourcesRule<>(
            ApiOperations.of(ApiKeys.DESCRIBE_GROUPS), ResourceType.GROUP,
            new Requested<>(DescribeGroupsRequestData::groups, (String group) -> group),
            Answered.list(DescribeGroupsResponseData::new, DescribeGroupsResponseData::groups,
                    DescribeGroupsResponseData::setGroups),
            DescribeGroupsResponse::groupError);

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    /** Needs Describe on the groups. Tells what else the client may do with them, if it asks (KIP-430). */
    @Override
    public AccessRule<DescribeGroupsRequestData, DescribeGroupsResponseData> accessRule() {
        return (request, access) -> {
            AccessDecision<DescribeGroupsRequestData, DescribeGroupsResponseData> decision = OF_GROUPS
                    .admit(request, access);
            return request.body().includeAuthorizedOperations()
                    ? decision.changing(request.body(), response -> withOperations(response, access))
                    : decision;
        };
    }

    private static DescribeGroupsResponseData withOperations(DescribeGroupsResponseData response,
            ClientAccess access) {
        response.groups().stream().filter(each -> each.errorCode() == Errors.NONE.code())
                .forEach(each -> each.setAuthorizedOperations(access.permitted(
                        AuthorizedOperations.ON_GROUP, ResourceType.GROUP, each.groupId())));
        return response;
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
