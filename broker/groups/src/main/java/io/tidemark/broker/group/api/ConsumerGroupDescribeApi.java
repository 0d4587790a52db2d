package io.tidemark.broker.group.api;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.DescribedGroupsRule.Group;
import io.tidemark.broker.group.api.DescribedGroupsRule.Request;
import io.tidemark.broker.group.api.DescribedGroupsRule.Response;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * ConsumerGroupDescribe (key 69), versions 0 and 1: the members of consumer groups, the partitions that they have, and
 * those that they should have.
 */
final class ConsumerGroupDescribeApi
        extends
            GroupDescribeApi<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData, DescribedGroup> {
    private static final DescribedGroupsRule<ConsumerGroupDescribeRequestData, ConsumerGroupDescribeResponseData, DescribedGroup> RULE = new DescribedGroupsRule<>(
            new Request<>(ConsumerGroupDescribeRequestData::groupIds,
                    ConsumerGroupDescribeRequestData::includeAuthorizedOperations),
            new Response<>(ConsumerGroupDescribeResponseData::new, ConsumerGroupDescribeResponseData::groups,
                    ConsumerGroupDescribeResponseData::setGroups),
            new Group<>(DescribedGroup::groupId, DescribedGroup::errorCode, ConsumerGroupDescribeApi::topics,
                    (id, error) -> new DescribedGroup().setGroupId(id).setErrorCode(error.code()),
                    DescribedGroup::setErrorMessage, DescribedGroup::setAuthorizedOperations));

    ConsumerGroupDescribeApi(GroupCoordinators groups) {
        super(ApiKeys.CONSUMER_GROUP_DESCRIBE, RULE, groups,
                (machine, groupId, step) -> machine.consumers().describe(groupId, step));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.members().stream().flatMap(each -> Stream.concat(each.subscribedTopicNames().stream(),
                Stream.of(each.assignment(), each.targetAssignment())
                        .flatMap(assigned -> assigned.topicPartitions().stream())
                        .map(ConsumerGroupDescribeResponseData.TopicPartitions::topicName)));
    }
}
