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
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * ConsumerGroupDescribe (key 69), versions 0 and 1: the members of consumer groups, the partitions that they have, and
 * those that they should have.
 */
public final class ConsumerGroupDescribeApi
        implements
            ApiHandler<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> {
    private final GroupCoordinators groups;

    public ConsumerGroupDescribeApi(GroupCoordinators groups) {
        this.groups = groups;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.CONSUMER_GROUP_DESCRIBE;
    }

    @Override
    public AccessRule<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData> accessRule() {
        return new DescribedGroupsRule<>(
                new Request<>(ConsumerGroupDescribeRequestData::groupIds,
                        ConsumerGroupDescribeRequestData::includeAuthorizedOperations),
                new Response<>(ConsumerGroupDescribeResponseData::new,
                        ConsumerGroupDescribeResponseData::groups,
                        ConsumerGroupDescribeResponseData::setGroups),
                groupFields());
    }

    private static Group<DescribedGroup> groupFields() {
        return new Group<>(DescribedGroup::groupId,
                DescribedGroup::errorCode,
                group -> group.members().stream().flatMap(each -> Stream.concat(
                        each.subscribedTopicNames().stream(),
                        Stream.of(each.assignment(), each.targetAssignment())
                                .flatMap(assigned -> assigned.topicPartitions().stream())
                                .map(ConsumerGroupDescribeResponseData.TopicPartitions::topicName))),
                ConsumerGroupDescribeApi::refusal,
                DescribedGroup::setErrorMessage,
                DescribedGroup::setAuthorizedOperations);
    }

    @Override
    public void handle(ApiRequest<ConsumerGroupDescribeRequestData> request,
            Responder<ConsumerGroupDescribeResponseData> responder) {
        int operations = request.body().includeAuthorizedOperations() ? AuthorizedOperations.ON_GROUP
                : AuthorizedOperations.NOT_REQUESTED;
        FanOut.<String, DescribedGroup>run(request.body().groupIds(), this::describe, described -> {
            described.stream().filter(each -> each.errorCode() == Errors.NONE.code())
                    .forEach(each -> each.setAuthorizedOperations(operations));
            responder.respond(new ConsumerGroupDescribeResponseData().setGroups(described));
        });
    }

    private void describe(String groupId, Consumer<DescribedGroup> callback) {
        if (groupId.isEmpty())
            callback.accept(refusal(groupId, Errors.INVALID_GROUP_ID));
        else
            groups.submit(groupId,
                    (machine, step, done) -> done.accept(machine.consumers().describe(groupId, step)),
                    error -> refusal(groupId, error), callback);
    }

    private static DescribedGroup refusal(String groupId, Errors error) {
        return new DescribedGroup().setGroupId(groupId).setErrorCode(error.code());
    }
}
