package io.tidemark.testing.conformance.scenario;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.jspecify.annotations.Nullable;

/** Builds the requests of classic groups and committed offsets, and sets up groups of one member. */
public final class GroupRequests {
    private static final int FIRST_VERSION_WITH_IDS = 10;

    /** Longer than any scenario, so that a member only expires where a scenario sets a shorter timeout. */
    private static final int SESSION_TIMEOUT_MS = 60_000;

    private GroupRequests() {}

    public static JoinGroupRequestData join(String group, String member, String... protocols) {
        JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(group).setMemberId(member)
                .setSessionTimeoutMs(SESSION_TIMEOUT_MS).setRebalanceTimeoutMs(10_000)
                .setProtocolType("consumer");
        for (String protocol : protocols)
            request.protocols().mustAdd(
                    new JoinGroupRequestProtocol().setName(protocol).setMetadata(new byte[] {1, 2, 3}));
        return request;
    }

    /** Joins a group as its only member, without the SyncGroup. */
    public static JoinGroupResponseData joined(ScenarioClient client, String group) {
        String member = client.send(join(group, "", "range"), 9).as(JoinGroupResponseData.class).memberId();
        return client.send(join(group, member, "range"), 9).as(JoinGroupResponseData.class);
    }

    /** Makes a stable group of one member. */
    public static JoinGroupResponseData stable(ScenarioClient client, String group) {
        JoinGroupResponseData member = joined(client, group);
        client.send(sync(group, member.generationId(), member.memberId(), member.memberId()), 5);
        return member;
    }

    public static SyncGroupRequestData sync(String group, int generation, String member,
            String... assignees) {
        return new SyncGroupRequestData().setGroupId(group).setGenerationId(generation).setMemberId(member)
                .setProtocolType("consumer").setProtocolName("range")
                .setAssignments(Stream.of(assignees)
                        .map(id -> new SyncGroupRequestAssignment().setMemberId(id)
                                .setAssignment(new byte[] {9, 8, 7}))
                        .toList());
    }

    public static HeartbeatRequestData heartbeat(String group, int generation, String member) {
        return new HeartbeatRequestData().setGroupId(group).setGenerationId(generation).setMemberId(member);
    }

    public static LeaveGroupRequestData leave(int version, String group, String member) {
        LeaveGroupRequestData request = new LeaveGroupRequestData().setGroupId(group);
        return version < 3 ? request.setMemberId(member)
                : request.setMembers(List.of(new MemberIdentity().setMemberId(member)));
    }

    public static OffsetCommitRequestData commit(ScenarioClient client, int version, String group,
            int generation,
            String member, String topic, int partition, long offset, @Nullable String metadata) {
        var data = new OffsetCommitRequestTopic().setPartitions(List.of(new OffsetCommitRequestPartition()
                .setPartitionIndex(partition).setCommittedOffset(offset).setCommittedMetadata(metadata)));
        return new OffsetCommitRequestData().setGroupId(group).setGenerationIdOrMemberEpoch(generation)
                .setMemberId(member)
                .setTopics(List.of(version >= FIRST_VERSION_WITH_IDS ? data.setTopicId(client.id(topic))
                        : data.setName(topic)));
    }

    /** Asks for the committed offsets of some partitions, or for all if the topic is null. */
    public static OffsetFetchRequestData fetchOffsets(ScenarioClient client, int version, String group,
            @Nullable String topic, int... partitions) {
        List<Integer> indexes = TopicRequests.ints(partitions);
        if (version < 8) {
            return new OffsetFetchRequestData().setGroupId(group).setTopics(topic == null ? null
                    : List.of(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(indexes)));
        }
        var data = new OffsetFetchRequestGroup().setGroupId(group).setTopics(null);
        if (topic != null) {
            var topics = new OffsetFetchRequestTopics().setPartitionIndexes(indexes);
            data.setTopics(List.of(version >= FIRST_VERSION_WITH_IDS ? topics.setTopicId(client.id(topic))
                    : topics.setName(topic)));
        }
        return new OffsetFetchRequestData().setGroups(List.of(data));
    }
}
