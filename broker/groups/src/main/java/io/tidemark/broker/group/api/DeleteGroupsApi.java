package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.ApiOperations;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.id.RedriveGroup;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * DeleteGroups (key 42), versions 0 to 3: removes groups without members, and their offsets. A group that is named
 * twice is removed once.
 */
public record DeleteGroupsApi(GroupCoordinators groups)
        implements
            ApiHandler<DeleteGroupsRequestData, DeleteGroupsResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_GROUPS;
    }

    @Override
    public AccessRule<DeleteGroupsRequestData, DeleteGroupsResponseData> accessRule() {
        return new NamedResourcesRule<>(ApiOperations.of(key()), ResourceType.GROUP,
                new Requested<>(DeleteGroupsRequestData::groupsNames, (String group) -> group),
                Answered.collection(DeleteGroupsResponseData::new, DeleteGroupsResponseData::results),
                (group, error) -> new DeletableGroupResult().setGroupId(group).setErrorCode(error.code()));
    }

    @Override
    public Optional<AuditRule<DeleteGroupsRequestData>> auditRule() {
        return Optional.of(request -> request.groupsNames().stream()
                .map(each -> AuditDraft.change(AuditResource.group(each), each)));
    }

    @Override
    public void handle(ApiRequest<DeleteGroupsRequestData> request,
            Responder<DeleteGroupsResponseData> responder) {
        List<String> ids = request.body().groupsNames().stream().distinct().toList();
        FanOut.<String, DeletableGroupResult>run(ids,
                (groupId, callback) -> groups.submit(groupId,
                        (machine, step, done) -> machine.deleteGroup(groupId,
                                error -> done.accept(result(groupId, error)), step),
                        error -> result(groupId, error), callback),
                results -> {
                    DeleteGroupsResponseData response = new DeleteGroupsResponseData();
                    results.forEach(response.results()::add);
                    responder.respond(response);
                });
    }

    private static DeletableGroupResult result(String groupId, Errors error) {
        return new DeletableGroupResult().setGroupId(groupId).setErrorCode(error.code())
                .setErrorMessage(switch (error) {
                    case NONE -> null;
                    case POLICY_VIOLATION -> RedriveGroup.NOT_DELETABLE;
                    default -> error.message();
                });
    }
}
