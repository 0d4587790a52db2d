package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.Errors;

/** Handles ConsumerGroupDescribe, and lists consumer groups. */
final class ConsumerDescriptions {
    private static final byte CLASSIC_MEMBER = 0;
    private static final byte CONSUMER_MEMBER = 1;

    private final MetadataCache metadata;
    private final GroupRebalance rebalance;

    ConsumerDescriptions(MetadataCache metadata, GroupRebalance rebalance) {
        this.metadata = metadata;
        this.rebalance = rebalance;
    }

    DescribedGroup describe(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        DescribedGroup described = new DescribedGroup().setGroupId(groupId);
        StoredConsumerGroup group = step.committed().consumerGroup(groupId);
        if (group == null)
            return described.setErrorCode(Errors.GROUP_ID_NOT_FOUND.code())
                    .setErrorMessage("Group " + groupId + (step.committed().kind(groupId) == null
                            ? " not found."
                            : " is not a consumer group."));
        described.setGroupState(state(group)).setGroupEpoch(group.epoch())
                .setAssignmentEpoch(group.targetEpoch()).setAssignorName(rebalance.assignor(group).name());
        group.members().forEach(
                (memberId, member) -> described.members().add(describe(group, memberId, member)));
        return described;
    }

    private Member describe(StoredConsumerGroup group, String memberId, ConsumerMember member) {
        MemberAssignment assignment = group.assignment(memberId);
        return new Member().setMemberId(memberId).setInstanceId(member.instanceId())
                .setRackId(member.rackId()).setMemberEpoch(assignment.epoch()).setClientId(member.clientId())
                .setClientHost(member.clientHost()).setSubscribedTopicNames(member.topics())
                .setSubscribedTopicRegex(member.expression())
                .setAssignment(partitions(assignment.assigned().all()))
                .setTargetAssignment(partitions(group.target(memberId)))
                .setMemberType(member.classic() == null ? CONSUMER_MEMBER : CLASSIC_MEMBER);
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
    static String state(StoredConsumerGroup group) {
        if (group.members().isEmpty())
            return "Empty";
        if (group.epoch() > group.targetEpoch())
            return "Assigning";
        return Reconciliation.isComplete(group) ? "Stable" : "Reconciling";
    }
}
