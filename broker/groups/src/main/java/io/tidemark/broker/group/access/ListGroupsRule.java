package io.tidemark.broker.group.access;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** ListGroups: lists the groups that the client may describe; all of them with Describe on the cluster. */
final class ListGroupsRule implements AccessRule<ListGroupsRequestData, ListGroupsResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_GROUPS;
    }

    @Override
    public AccessDecision<ListGroupsRequestData, ListGroupsResponseData> admit(
            ApiRequest<ListGroupsRequestData> request, ClientAccess client) {
        ClientAccess access = client.quietly();
        if (access.mayOnCluster(AclOperation.DESCRIBE))
            return new AccessDecision.Granted<>();
        return new AccessDecision.Restricted<>(request.body(),
                response -> response.setGroups(response.groups().stream()
                        .filter(each -> access.may(AclOperation.DESCRIBE, ResourceType.GROUP, each.groupId()))
                        .toList()));
    }
}
