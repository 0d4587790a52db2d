package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.id.RedriveGroup;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/**
 * ListGroups (key 16), versions 0 to 5: the groups that this broker coordinates; a client queries all brokers. The
 * filters for states and types ignore case. A {@link RedriveGroup} is listed only on request, as for a mirror.
 */
public record ListGroupsApi(GroupCoordinators groups)
        implements
            ApiHandler<ListGroupsRequestData, ListGroupsResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_GROUPS;
    }

    /** Lists the groups that the client may describe; all of them with Describe on the cluster. */
    @Override
    public AccessRule<ListGroupsRequestData, ListGroupsResponseData> accessRule() {
        return (request, client) -> {
            ClientAccess access = client.quietly();
            if (access.mayOnCluster(AclOperation.DESCRIBE))
                return new AccessDecision.Granted<>();
            return new AccessDecision.Restricted<>(request.body(),
                    response -> response.setGroups(response.groups().stream()
                            .filter(each -> access.may(AclOperation.DESCRIBE, ResourceType.GROUP,
                                    each.groupId()))
                            .toList()));
        };
    }

    @Override
    public boolean isListing(ApiRequest<ListGroupsRequestData> request) {
        return true;
    }

    @Override
    public void handle(ApiRequest<ListGroupsRequestData> request,
            Responder<ListGroupsResponseData> responder) {
        boolean withRedrives = request.body().unknownTaggedFields().stream()
                .anyMatch(each -> each.tag() == RedriveGroup.LIST_TAG);
        groups.list(withRedrives, each -> matches(each, request.body()), (listed, error) -> responder
                .respond(new ListGroupsResponseData().setErrorCode(error.code()).setGroups(listed)));
    }

    private static boolean matches(ListedGroup group, ListGroupsRequestData request) {
        return containsOrIsEmpty(group.groupState(), request.statesFilter())
                && containsOrIsEmpty(group.groupType(), request.typesFilter());
    }

    private static boolean containsOrIsEmpty(String value, List<String> filter) {
        return filter.isEmpty() || filter.stream().anyMatch(value::equalsIgnoreCase);
    }
}
