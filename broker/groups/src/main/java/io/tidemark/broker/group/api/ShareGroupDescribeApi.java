package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuthorizedOperations;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.DescribedGroupsRule.Group;
import io.tidemark.broker.group.api.DescribedGroupsRule.Request;
import io.tidemark.broker.group.api.DescribedGroupsRule.Response;
import io.tidemark.broker.net.Responder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ShareGroupDescribe (key 77), version 1: the members of share groups, and the partitions that they have. */
final class ShareGroupDescribeApi
        implements
            ApiHandler<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> {
    static final AccessRule<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> RULE = new DescribedGroupsRule<>(
            new Request<>(ShareGroupDescribeRequestData::groupIds,
                    ShareGroupDescribeRequestData::includeAuthorizedOperations),
            new Response<>(ShareGroupDescribeResponseData::new, ShareGroupDescribeResponseData::groups,
                    ShareGroupDescribeResponseData::setGroups),
            groupFields());

    private final GroupCoordinators groups;

    ShareGroupDescribeApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.SHARE_GROUP_DESCRIBE;
    }

    @Override
    public AccessRule<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData> accessRule() {
        return RULE;
    }

    private static Group<DescribedGroup> groupFields() {
        return new Group<>(DescribedGroup::groupId,
                DescribedGroup::errorCode,
                group -> group.members().stream().flatMap(each -> Stream.concat(
                        each.subscribedTopicNames().stream(), each.assignment().topicPartitions().stream()
                                .map(ShareGroupDescribeResponseData.TopicPartitions::topicName))),
                ShareGroupDescribeApi::refusal,
                DescribedGroup::setErrorMessage,
                DescribedGroup::setAuthorizedOperations);
    }

    @Override
    public void handle(ApiRequest<ShareGroupDescribeRequestData> request,
            Responder<ShareGroupDescribeResponseData> responder) {
        int operations = request.body().includeAuthorizedOperations() ? AuthorizedOperations.ON_GROUP
                : AuthorizedOperations.NOT_REQUESTED;
        FanOut.<String, DescribedGroup>run(request.body().groupIds(), this::describe, described -> {
            described.stream().filter(each -> each.errorCode() == Errors.NONE.code())
                    .forEach(each -> each.setAuthorizedOperations(operations));
            responder.respond(new ShareGroupDescribeResponseData().setGroups(described));
        });
    }

    private void describe(String groupId, Consumer<DescribedGroup> callback) {
        if (groupId.isEmpty())
            callback.accept(refusal(groupId, Errors.INVALID_GROUP_ID));
        else
            groups.submit(groupId,
                    (machine, step, done) -> done.accept(machine.shares().describe(groupId, step)),
                    error -> refusal(groupId, error), callback);
    }

    private static DescribedGroup refusal(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }
}
