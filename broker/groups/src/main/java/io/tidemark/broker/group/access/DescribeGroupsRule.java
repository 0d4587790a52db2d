package io.tidemark.broker.group.access;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeGroupsResponse;
import org.apache.kafka.common.resource.ResourceType;

/** DescribeGroups: needs Describe on the groups. Tells what else the client may do with them, if it asks (KIP-430). */
final class DescribeGroupsRule implements AccessRule<DescribeGroupsRequestData, DescribeGroupsResponseData> {
    private final AccessRule<DescribeGroupsRequestData, DescribeGroupsResponseData> groups = new NamedResourcesRule<>(
            ApiKeys.DESCRIBE_GROUPS, AclOperation.DESCRIBE, ResourceType.GROUP,
            new Requested<>(DescribeGroupsRequestData::groups, (String group) -> group),
            Answered.list(DescribeGroupsResponseData::new, DescribeGroupsResponseData::groups,
                    DescribeGroupsResponseData::setGroups),
            DescribeGroupsResponse::groupError);

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_GROUPS;
    }

    @Override
    public AccessDecision<DescribeGroupsRequestData, DescribeGroupsResponseData> admit(
            ApiRequest<DescribeGroupsRequestData> request, ClientAccess access) {
        AccessDecision<DescribeGroupsRequestData, DescribeGroupsResponseData> decision = groups.admit(request,
                access);
        return request.body().includeAuthorizedOperations()
                ? decision.changing(request.body(), response -> withOperations(response, access))
                : decision;
    }

    private static DescribeGroupsResponseData withOperations(DescribeGroupsResponseData response,
            ClientAccess access) {
        response.groups().stream().filter(each -> each.errorCode() == Errors.NONE.code())
                .forEach(each -> each.setAuthorizedOperations(access.permitted(
                        AuthorizedOperations.ON_GROUP, ResourceType.GROUP, each.groupId())));
        return response;
    }
}
