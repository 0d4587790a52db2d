package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.assignor.SimpleAssignor;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.ShareMember;
import io.tidemark.broker.group.state.ShareMemberAssignment;
import io.tidemark.broker.group.state.StoredShareGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** Handles ShareGroupDescribe, and lists share groups. */
final class ShareDescriptions {
    private final MetadataCache metadata;

    ShareDescriptions(MetadataCache metadata) {
        this.metadata = metadata;
    }

    DescribedGroup describe(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        StoredShareGroup group = step.committed().shareGroup(groupId);
        if (group == null)
            return described.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code()).setErrorMessage("Group " + groupId
                    + (step.committed().kind(groupId) == null ? " not found." : " is not a share group."));
        described.setGroupState(state(group)).setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.targetEpoch()).setAssignorName(SimpleAssignor.NAME);
        group.members().forEach((memberId, member) -> described.members()
                .add(describe(memberId, member, group.assignment(memberId))));
        return described;
    }

    private Member describe(String memberId, ShareMember member, ShareMemberAssignment assignment) {
        return new Member().setMemberId(memberId).setRackId(member.rackId())
                .setMemberEpoch(assignment.epoch())
                .setClientId(member.clientId()).setClientHost(member.clientHost())
                .setSubscribedTopicNames(member.topics()).setAssignment(partitions(assignment.partitions()));
    }

    private Assignment partitions(PartitionSet partitions) {
        List<TopicPartitions> topics = new ArrayList<>();
        for (Uuid topicId : partitions.topicIds()) {
            TopicImage topic = metadata.get().topics().topic(topicId);
            if (topic != null)
                topics.add(new TopicPartitions().setTopicId(topicId).setTopicName(topic.name())
                        .setPartitions(partitions.numbers(topicId)));
        }
        return new Assignment().setTopicPartitions(topics);
    }

    /** The name that Kafka's tools show. */
    static String state(StoredShareGroup group) {
        return group.members().isEmpty() ? "Empty" : "Stable";
    }
}
