package io.tidemark.broker.group.api;

import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.DescribedGroupsRule.Group;
import io.tidemark.broker.group.api.DescribedGroupsRule.Request;
import io.tidemark.broker.group.api.DescribedGroupsRule.Response;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/** ShareGroupDescribe (key 77), version 1: the members of share groups, and the partitions that they have. */
final class ShareGroupDescribeApi
        extends
            GroupDescribeApi<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData, DescribedGroup> {
    static final DescribedGroupsRule<ShareGroupDescribeRequestData, ShareGroupDescribeResponseData, DescribedGroup> RULE = new DescribedGroupsRule<>(
            new Request<>(ShareGroupDescribeRequestData::groupIds,
                    ShareGroupDescribeRequestData::includeAuthorizedOperations),
            new Response<>(ShareGroupDescribeResponseData::new, ShareGroupDescribeResponseData::groups,
                    ShareGroupDescribeResponseData::setGroups),
            new Group<>(DescribedGroup::groupId, DescribedGroup::errorCode, ShareGroupDescribeApi::topics,
                    (id, error) -> new DescribedGroup().setGroupId(id).setErrorCode(error.code()),
                    DescribedGroup::setErrorMessage, DescribedGroup::setAuthorizedOperations));

    ShareGroupDescribeApi(GroupCoordinators groups) {
        super(ApiKeys.SHARE_GROUP_DESCRIBE, RULE, groups,
                (machine, groupId, step) -> machine.shares().describe(groupId, step));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.members().stream().flatMap(each -> Stream.concat(each.subscribedTopicNames().stream(),
                each.assignment().topicPartitions().stream()
                        .map(ShareGroupDescribeResponseData.TopicPartitions::topicName)));
    }
}
