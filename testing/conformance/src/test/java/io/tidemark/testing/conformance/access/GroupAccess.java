package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.RecordAccess.TOPICS;
import static io.tidemark.testing.conformance.access.TestPrincipals.GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.MISSING_GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_GROUP;

import java.util.List;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** The requests about groups. */
final class GroupAccess {
    private static final short FIRST_COMMIT_BY_ID = 10;
    private static final short FIRST_OFFSETS_BY_ID = 10;
    private static final String STRANGER = "nobody-knows-me";

    private GroupAccess() {}

    static List<AccessRequest> all() {
        return List.of(
                AccessRequest.of(ApiKeys.FIND_COORDINATOR, 3, "of a group",
                        new FindCoordinatorRequestData().setKey(GROUP)),
                AccessRequest.of(ApiKeys.FIND_COORDINATOR, 6, "of groups",
                        new FindCoordinatorRequestData().setCoordinatorKeys(List.of(GROUP, OTHER_GROUP))),
                join(GROUP), join(OTHER_GROUP), sync(GROUP), sync(OTHER_GROUP), heartbeat(GROUP),
                heartbeat(OTHER_GROUP), leave(GROUP), leave(OTHER_GROUP),
                AccessRequest.by(ApiKeys.OFFSET_COMMIT, 9, GROUP, sender -> commit(sender, 9, GROUP)),
                AccessRequest.by(ApiKeys.OFFSET_COMMIT, 9, OTHER_GROUP,
                        sender -> commit(sender, 9, OTHER_GROUP)),
                AccessRequest.by(ApiKeys.OFFSET_COMMIT, 10, GROUP, sender -> commit(sender, 10, GROUP)),
                AccessRequest.of(ApiKeys.OFFSET_FETCH, 7, "of topics",
                        new OffsetFetchRequestData().setGroupId(GROUP).setTopics(TOPICS.stream()
                                .map(each -> new OffsetFetchRequestTopic().setName(each)
                                        .setPartitionIndexes(List.of(0)))
                                .toList())),
                AccessRequest.of(ApiKeys.OFFSET_FETCH, 7, "of all topics",
                        new OffsetFetchRequestData().setGroupId(GROUP).setTopics(null)),
                AccessRequest.by(ApiKeys.OFFSET_FETCH, 9, "of topics", sender -> offsets(sender, 9)),
                AccessRequest.by(ApiKeys.OFFSET_FETCH, 10, "of topics", sender -> offsets(sender, 10)),
                AccessRequest.of(ApiKeys.OFFSET_FETCH, 9, "of all topics",
                        new OffsetFetchRequestData().setGroups(
                                List.of(new OffsetFetchRequestGroup().setGroupId(GROUP).setTopics(null)))),
                AccessRequest.of(ApiKeys.OFFSET_DELETE, 0, GROUP, deleteOffsets(GROUP)),
                AccessRequest.of(ApiKeys.OFFSET_DELETE, 0, OTHER_GROUP, deleteOffsets(OTHER_GROUP)),
                AccessRequest.of(ApiKeys.DESCRIBE_GROUPS, 6, "with operations",
                        new DescribeGroupsRequestData().setGroups(List.of(GROUP, OTHER_GROUP))
                                .setIncludeAuthorizedOperations(true)),
                AccessRequest.of(ApiKeys.LIST_GROUPS, 5, "all", new ListGroupsRequestData()),
                consumerHeartbeat(GROUP, "leaving", -1, null),
                consumerHeartbeat(OTHER_GROUP, "leaving", -1, null),
                consumerHeartbeat(GROUP, "with topics", 1, TOPICS),
                AccessRequest.of(ApiKeys.CONSUMER_GROUP_DESCRIBE, 1, "with operations",
                        new ConsumerGroupDescribeRequestData()
                                .setGroupIds(List.of(MISSING_GROUP, OTHER_GROUP))
                                .setIncludeAuthorizedOperations(true)),
                AccessRequest.of(ApiKeys.DELETE_GROUPS, 2, "groups that are not there",
                        new DeleteGroupsRequestData()
                                .setGroupsNames(List.of(MISSING_GROUP, "other-" + MISSING_GROUP))));
    }

    /** A heartbeat of a member that the group does not have. */
    private static AccessRequest consumerHeartbeat(String group, String what, int epoch,
            @Nullable List<String> topics) {
        return AccessRequest.of(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, group + ", " + what,
                new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId(STRANGER)
                        .setMemberEpoch(epoch).setSubscribedTopicNames(topics));
    }

    private static AccessRequest join(String group) {
        JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection();
        protocols.add(new JoinGroupRequestProtocol().setName("range").setMetadata(new byte[0]));
        return AccessRequest.of(ApiKeys.JOIN_GROUP, 9, group, new JoinGroupRequestData().setGroupId(group)
                .setSessionTimeoutMs(10_000).setRebalanceTimeoutMs(10_000).setProtocolType("consumer")
                .setProtocols(protocols).setMemberId(""));
    }

    private static AccessRequest sync(String group) {
        return AccessRequest.of(ApiKeys.SYNC_GROUP, 5, group, new SyncGroupRequestData().setGroupId(group)
                .setMemberId(STRANGER).setProtocolType("consumer").setProtocolName("range"));
    }

    private static AccessRequest heartbeat(String group) {
        return AccessRequest.of(ApiKeys.HEARTBEAT, 4, group,
                new HeartbeatRequestData().setGroupId(group).setMemberId(STRANGER));
    }

    private static AccessRequest leave(String group) {
        return AccessRequest.of(ApiKeys.LEAVE_GROUP, 5, group, new LeaveGroupRequestData().setGroupId(group)
                .setMembers(List.of(new MemberIdentity().setMemberId(STRANGER))));
    }

    static OffsetCommitRequestData commit(AccessRequest.Sender sender, int version, String group) {
        return new OffsetCommitRequestData().setGroupId(group).setTopics(TOPICS.stream().map(each -> {
            OffsetCommitRequestTopic topic = new OffsetCommitRequestTopic().setPartitions(List
                    .of(new OffsetCommitRequestPartition().setPartitionIndex(0).setCommittedOffset(0)));
            return version < FIRST_COMMIT_BY_ID ? topic.setName(each)
                    : topic.setTopicId(sender.topicId(each));
        }).toList());
    }

    private static OffsetFetchRequestData offsets(AccessRequest.Sender sender, int version) {
        return new OffsetFetchRequestData().setGroups(List.of(GROUP, OTHER_GROUP).stream()
                .map(group -> new OffsetFetchRequestGroup().setGroupId(group)
                        .setTopics(TOPICS.stream().map(each -> {
                            OffsetFetchRequestTopics topic = new OffsetFetchRequestTopics()
                                    .setPartitionIndexes(List.of(0));
                            return version < FIRST_OFFSETS_BY_ID ? topic.setName(each)
                                    : topic.setTopicId(sender.topicId(each));
                        }).toList()))
                .toList());
    }

    private static OffsetDeleteRequestData deleteOffsets(String group) {
        OffsetDeleteRequestTopicCollection topics = new OffsetDeleteRequestTopicCollection();
        for (String each : TOPICS)
            topics.add(new OffsetDeleteRequestTopic().setName(each)
                    .setPartitions(List.of(new OffsetDeleteRequestPartition().setPartitionIndex(3))));
        return new OffsetDeleteRequestData().setGroupId(group).setTopics(topics);
    }
}
