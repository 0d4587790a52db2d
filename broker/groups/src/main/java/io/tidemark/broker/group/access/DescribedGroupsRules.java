package io.tidemark.broker.group.access;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.group.access.DescribedGroupsRule.Group;
import io.tidemark.broker.group.access.DescribedGroupsRule.Request;
import io.tidemark.broker.group.access.DescribedGroupsRule.Response;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.protocol.ApiKeys;

/** Lists the access rules of the keys that describe groups with their topics. */
final class DescribedGroupsRules {
    private DescribedGroupsRules() {}

    /** Returns one rule for each key. */
    static List<AccessRule<?, ?>> all() {
        return List.of(
                new DescribedGroupsRule<>(ApiKeys.CONSUMER_GROUP_DESCRIBE,
                        new Request<>(ConsumerGroupDescribeRequestData::groupIds,
                                ConsumerGroupDescribeRequestData::includeAuthorizedOperations),
                        new Response<>(ConsumerGroupDescribeResponseData::new,
                                ConsumerGroupDescribeResponseData::groups,
                                ConsumerGroupDescribeResponseData::setGroups),
                        consumers()),
                new DescribedGroupsRule<>(ApiKeys.SHARE_GROUP_DESCRIBE,
                        new Request<>(ShareGroupDescribeRequestData::groupIds,
                                ShareGroupDescribeRequestData::includeAuthorizedOperations),
                        new Response<>(ShareGroupDescribeResponseData::new,
                                ShareGroupDescribeResponseData::groups,
                                ShareGroupDescribeResponseData::setGroups),
                        shares()),
                new DescribedGroupsRule<>(ApiKeys.STREAMS_GROUP_DESCRIBE,
                        new Request<>(StreamsGroupDescribeRequestData::groupIds,
                                StreamsGroupDescribeRequestData::includeAuthorizedOperations),
                        new Response<>(StreamsGroupDescribeResponseData::new,
                                StreamsGroupDescribeResponseData::groups,
                                StreamsGroupDescribeResponseData::setGroups),
                        streams()));
    }

    private static Group<ConsumerGroupDescribeResponseData.DescribedGroup> consumers() {
        return new Group<>(ConsumerGroupDescribeResponseData.DescribedGroup::groupId,
                ConsumerGroupDescribeResponseData.DescribedGroup::errorCode,
                group -> group.members().stream().flatMap(each -> Stream.concat(
                        each.subscribedTopicNames().stream(),
                        Stream.of(each.assignment(), each.targetAssignment())
                                .flatMap(assigned -> assigned.topicPartitions().stream())
                                .map(ConsumerGroupDescribeResponseData.TopicPartitions::topicName))),
                (group, error) -> new ConsumerGroupDescribeResponseData.DescribedGroup().setGroupId(group)
                        .setErrorCode(error.code()),
                ConsumerGroupDescribeResponseData.DescribedGroup::setErrorMessage,
                ConsumerGroupDescribeResponseData.DescribedGroup::setAuthorizedOperations);
    }

    private static Group<ShareGroupDescribeResponseData.DescribedGroup> shares() {
        return new Group<>(ShareGroupDescribeResponseData.DescribedGroup::groupId,
                ShareGroupDescribeResponseData.DescribedGroup::errorCode,
                group -> group.members().stream().flatMap(each -> Stream.concat(
                        each.subscribedTopicNames().stream(), each.assignment().topicPartitions().stream()
                                .map(ShareGroupDescribeResponseData.TopicPartitions::topicName))),
                (group, error) -> new ShareGroupDescribeResponseData.DescribedGroup().setGroupId(group)
                        .setErrorCode(error.code()),
                ShareGroupDescribeResponseData.DescribedGroup::setErrorMessage,
                ShareGroupDescribeResponseData.DescribedGroup::setAuthorizedOperations);
    }

    private static Group<StreamsGroupDescribeResponseData.DescribedGroup> streams() {
        return new Group<>(StreamsGroupDescribeResponseData.DescribedGroup::groupId,
                StreamsGroupDescribeResponseData.DescribedGroup::errorCode,
                group -> group.topology() == null ? Stream.of()
                        : group.topology().subtopologies().stream()
                                .flatMap(each -> Stream.of(each.sourceTopics().stream(),
                                        each.repartitionSinkTopics().stream(),
                                        each.repartitionSourceTopics().stream().map(TopicInfo::name),
                                        each.stateChangelogTopics().stream().map(TopicInfo::name)))
                                .flatMap(names -> names),
                (group, error) -> new StreamsGroupDescribeResponseData.DescribedGroup().setGroupId(group)
                        .setErrorCode(error.code()),
                StreamsGroupDescribeResponseData.DescribedGroup::setErrorMessage,
                StreamsGroupDescribeResponseData.DescribedGroup::setAuthorizedOperations);
    }
}
