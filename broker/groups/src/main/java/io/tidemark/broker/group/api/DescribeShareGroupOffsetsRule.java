package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeShareGroupOffsets: needs Describe on the groups and on the topics. If a request is for all topics of a group,
 * those that the client may not describe are left out.
 */
final class DescribeShareGroupOffsetsRule
        implements
            AccessRule<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> {

    @Override
    public AccessDecision<DescribeShareGroupOffsetsRequestData, DescribeShareGroupOffsetsResponseData> admit(
            ApiRequest<DescribeShareGroupOffsetsRequestData> request, ClientAccess access) {
        List<DescribeShareGroupOffsetsRequestGroup> permitted = new ArrayList<>();
        List<DescribeShareGroupOffsetsResponseGroup> refused = new ArrayList<>();
        Map<String, List<DescribeShareGroupOffsetsResponseTopic>> refusedTopics = new HashMap<>();
        for (DescribeShareGroupOffsetsRequestGroup each : request.body().groups()) {
            if (access.has(GroupRights.of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, each.groupId())))
                permitted.add(each.topics() == null ? each
                        : withPermittedTopics(each, access,
                                refusedTopics.computeIfAbsent(each.groupId(), _ -> new ArrayList<>())));
            else
                refused.add(DescribeShareGroupOffsetsApi.refusal(each, Errors.GROUP_AUTHORIZATION_FAILED));
        }
        return permitted.isEmpty()
                ? new AccessDecision.Refused<>(new DescribeShareGroupOffsetsResponseData().setGroups(refused))
                : new AccessDecision.Restricted<>(request.body().duplicate().setGroups(permitted),
                        response -> completed(response, refused, refusedTopics, access.quietly()));
    }

    private static DescribeShareGroupOffsetsRequestGroup withPermittedTopics(
            DescribeShareGroupOffsetsRequestGroup group, ClientAccess access,
            List<DescribeShareGroupOffsetsResponseTopic> refused) {
        List<DescribeShareGroupOffsetsRequestTopic> permitted = new ArrayList<>();
        for (DescribeShareGroupOffsetsRequestTopic each : group.topics()) {
            if (OffsetFetchRule.mayDescribe(access, each.topicName()))
                permitted.add(each);
            else
                refused.add(refused(each));
        }
        return group.duplicate().setTopics(permitted);
    }

    private static DescribeShareGroupOffsetsResponseTopic refused(
            DescribeShareGroupOffsetsRequestTopic topic) {
        Errors error = Errors.TOPIC_AUTHORIZATION_FAILED;
        return new DescribeShareGroupOffsetsResponseTopic().setTopicName(topic.topicName())
                .setPartitions(topic.partitions().stream()
                        .map(each -> new DescribeShareGroupOffsetsResponsePartition().setPartitionIndex(each)
                                .setStartOffset(-1).setErrorCode(error.code())
                                .setErrorMessage(error.message()))
                        .toList());
    }

    private static DescribeShareGroupOffsetsResponseData completed(
            DescribeShareGroupOffsetsResponseData response,
            List<DescribeShareGroupOffsetsResponseGroup> refused,
            Map<String, List<DescribeShareGroupOffsetsResponseTopic>> refusedTopics, ClientAccess quietly) {
        List<DescribeShareGroupOffsetsResponseGroup> groups = new ArrayList<>(response.groups());
        for (DescribeShareGroupOffsetsResponseGroup each : groups) {
            List<DescribeShareGroupOffsetsResponseTopic> topics = new ArrayList<>(each.topics());
            topics.removeIf(topic -> !OffsetFetchRule.mayDescribe(quietly, topic.topicName()));
            topics.addAll(refusedTopics.getOrDefault(each.groupId(), List.of()));
            each.setTopics(topics);
        }
        groups.addAll(refused);
        return response.setGroups(groups);
    }
}
