package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import java.util.List;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DeleteGroups (key 42), versions 0 to 3: removes groups without members, and their offsets. A group that is named
 * twice is removed once.
 */
public final class DeleteGroupsApi implements ApiHandler<DeleteGroupsRequestData, DeleteGroupsResponseData> {
    private final GroupCoordinators groups;

    public DeleteGroupsApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DELETE_GROUPS;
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
                .setErrorMessage(error == Errors.NONE ? null : error.message());
    }
}
