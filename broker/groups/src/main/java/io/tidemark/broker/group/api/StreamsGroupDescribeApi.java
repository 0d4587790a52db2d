package io.tidemark.broker.group.api;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.group.api.DescribedGroupsRule.Group;
import io.tidemark.broker.group.api.DescribedGroupsRule.Request;
import io.tidemark.broker.group.api.DescribedGroupsRule.Response;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * StreamsGroupDescribe (key 89), versions 0 and 1: the topology of Kafka Streams applications, their members, the tasks
 * that they have, and those that they should have. No node stores the description of processors that version 1 can ask
 * for.
 */
final class StreamsGroupDescribeApi
        extends
            GroupDescribeApi<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData, DescribedGroup> {
    /** Says that there is no description of the processors. */
    private static final byte NOT_STORED = 1;
    private static final DescribedGroupsRule<StreamsGroupDescribeRequestData, StreamsGroupDescribeResponseData, DescribedGroup> RULE = new DescribedGroupsRule<>(
            new Request<>(StreamsGroupDescribeRequestData::groupIds,
                    StreamsGroupDescribeRequestData::includeAuthorizedOperations),
            new Response<>(StreamsGroupDescribeResponseData::new, StreamsGroupDescribeResponseData::groups,
                    StreamsGroupDescribeResponseData::setGroups),
            new Group<>(DescribedGroup::groupId, DescribedGroup::errorCode, StreamsGroupDescribeApi::topics,
                    (id, error) -> new DescribedGroup().setGroupId(id).setErrorCode(error.code()),
                    DescribedGroup::setErrorMessage, DescribedGroup::setAuthorizedOperations));

    StreamsGroupDescribeApi(GroupCoordinators groups) {
        super(ApiKeys.STREAMS_GROUP_DESCRIBE, RULE, groups,
                (machine, groupId, step) -> machine.streams().describe(groupId, step));
    }

    private static Stream<String> topics(DescribedGroup group) {
        return group.topology() == null ? Stream.of()
                : group.topology().subtopologies().stream()
                        .flatMap(each -> Stream.of(each.sourceTopics().stream(),
                                each.repartitionSinkTopics().stream(),
                                each.repartitionSourceTopics().stream().map(TopicInfo::name),
                                each.stateChangelogTopics().stream().map(TopicInfo::name)))
                        .flatMap(names -> names);
    }

    @Override
    void complete(DescribedGroup described, ApiRequest<StreamsGroupDescribeRequestData> request) {
        super.complete(described, request);
        if (request.body().includeTopologyDescription())
            described.setTopologyDescriptionStatus(NOT_STORED);
        if (request.version() == 0)
            described.setAssignorName(null);
    }
}
