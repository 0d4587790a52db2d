package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.RecordAccess.TOPICS;
import static io.tidemark.testing.conformance.access.TestPrincipals.GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.MISSING_GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_GROUP;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** The requests about share groups. */
final class ShareGroupAccess {
    private static final String MEMBER = new Uuid(3, 4).toString();

    private ShareGroupAccess() {}

    static List<AccessRequest> all() {
        return List.of(heartbeat(GROUP, "leaving", -1, null), heartbeat(OTHER_GROUP, "leaving", -1, null),
                heartbeat(GROUP, "with topics", 1, TOPICS),
                AccessRequest.of(ApiKeys.SHARE_GROUP_DESCRIBE, 1, "with operations",
                        new ShareGroupDescribeRequestData().setGroupIds(List.of(MISSING_GROUP, OTHER_GROUP))
                                .setIncludeAuthorizedOperations(true)),
                describeOffsets("of topics",
                        TOPICS.stream()
                                .map(each -> new DescribeShareGroupOffsetsRequestTopic().setTopicName(each)
                                        .setPartitions(List.of(0)))
                                .toList()),
                describeOffsets("of all topics", null), fetch(GROUP), fetch(OTHER_GROUP),
                acknowledge(GROUP), acknowledge(OTHER_GROUP), deleteOffsets(MISSING_GROUP),
                deleteOffsets(OTHER_GROUP), alterOffsets(OTHER_GROUP), alterOffsets(MISSING_GROUP));
    }

    /** A heartbeat of a member that the group does not have. */
    private static AccessRequest heartbeat(String group, String what, int epoch,
            @Nullable List<String> topics) {
        return AccessRequest.of(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, group + ", " + what,
                new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId("nobody-knows-me")
                        .setMemberEpoch(epoch).setSubscribedTopicNames(topics));
    }

    /** A fetch that opens no session, and waits for nothing. */
    private static AccessRequest fetch(String group) {
        return AccessRequest.by(ApiKeys.SHARE_FETCH, 2, group, sender -> {
            ShareFetchRequestData request = new ShareFetchRequestData().setGroupId(group).setMemberId(MEMBER)
                    .setShareSessionEpoch(7).setMaxBytes(1).setMaxRecords(1);
            TOPICS.forEach(each -> request.topics().add(new ShareFetchRequestData.FetchTopic()
                    .setTopicId(sender.topicId(each))));
            return request;
        });
    }

    private static AccessRequest acknowledge(String group) {
        return AccessRequest.by(ApiKeys.SHARE_ACKNOWLEDGE, 2, group, sender -> {
            ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData().setGroupId(group)
                    .setMemberId(MEMBER).setShareSessionEpoch(7);
            TOPICS.forEach(each -> request.topics().add(new ShareAcknowledgeRequestData.AcknowledgeTopic()
                    .setTopicId(sender.topicId(each))));
            return request;
        });
    }

    private static AccessRequest describeOffsets(String what,
            @Nullable List<DescribeShareGroupOffsetsRequestTopic> topics) {
        return AccessRequest.of(ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, 1, what,
                new DescribeShareGroupOffsetsRequestData().setGroups(List.of(MISSING_GROUP, OTHER_GROUP)
                        .stream().map(each -> new DescribeShareGroupOffsetsRequestGroup().setGroupId(each)
                                .setTopics(topics))
                        .toList()));
    }

    /** The partition does not exist, so that nothing is changed. */
    private static AccessRequest alterOffsets(String group) {
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        for (String each : TOPICS)
            request.topics().add(new AlterShareGroupOffsetsRequestTopic().setTopicName(each)
                    .setPartitions(
                            List.of(new AlterShareGroupOffsetsRequestPartition().setPartitionIndex(3))));
        return AccessRequest.of(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, group, request);
    }

    private static AccessRequest deleteOffsets(String group) {
        return AccessRequest.of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, group,
                new DeleteShareGroupOffsetsRequestData().setGroupId(group).setTopics(TOPICS.stream()
                        .map(each -> new DeleteShareGroupOffsetsRequestTopic().setTopicName(each)).toList()));
    }
}
