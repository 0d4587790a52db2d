package io.tidemark.broker.group.state;

import io.tidemark.broker.group.budget.TextSize;
import io.tidemark.broker.group.topology.InternalTopic;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.Tasks;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap of groups and members, including what a serving coordinator keeps for them beside the log: sessions,
 * timers and reports. {@code GroupMemoryTest} compares the estimates with the heap. Pure functions.
 */
public final class GroupSizes {
    /** A group without members. */
    private static final int GROUP_BYTES = 250;
    /** The tables that a group has only while it has members. */
    public static final int ACTIVE_GROUP_BYTES = 700;
    /** A member with its session and timer, without its strings. */
    public static final int MEMBER_BYTES = 600;
    /** A sorted map of partitions or tasks, and its entry in the group. */
    private static final int SET_BYTES = 180;
    private static final int TOPIC_BYTES = 70;
    private static final int MAP_ENTRY_BYTES = 40;
    /** A partition's entry among the holders of a consumer group, and its numbers in the member's sets. */
    private static final int HELD_PARTITION_BYTES = 120;
    private static final int TARGET_TASK_BYTES = 64;
    /** A task's entry among the holders, its epoch, and what the member reports of it. */
    private static final int HELD_TASK_BYTES = 400;
    private static final int SUBTOPOLOGY_BYTES = 500;
    private static final int PROTOCOL_BYTES = 100;

    private GroupSizes() {}

    /** Returns the size of the part of a group that a record can change: the group itself and what its key names. */
    static long affectedBy(GroupRecord record, GroupEntry entry) {
        String id = record.groupId();
        return switch (record) {
            case GroupRecord.OffsetCommitted _ -> 0;
            case GroupRecord.OffsetDeleted _ -> 0;
            case GroupRecord.GroupStored _ -> of(id, entry.group());
            case GroupRecord.GroupDeleted _ -> of(id, entry.group());
            case ConsumerGroupRecord each ->
                entry.consumers().isNothing() ? 0
                        : own(id, entry.consumers()) + part(each, entry.consumers());
            case StreamsGroupRecord each ->
                entry.streams().isNothing() ? 0 : own(id, entry.streams()) + part(each, entry.streams());
            case ShareGroupRecord each ->
                entry.shares().isNothing() ? 0 : own(id, entry.shares()) + part(each, entry.shares());
        };
    }

    /** Returns the size of a group without members. */
    public static long ofEmptyGroup(String groupId) {
        return GROUP_BYTES + TextSize.of(groupId);
    }

    private static long own(String groupId, AssignedGroup group) {
        return ofEmptyGroup(groupId) + (group.members().isEmpty() ? 0 : ACTIVE_GROUP_BYTES);
    }

    private static long of(String groupId, @Nullable StoredGroup group) {
        if (group == null)
            return 0;
        long bytes = ofEmptyGroup(groupId) + TextSize.of(group.protocolType())
                + (group.members().isEmpty() ? 0 : ACTIVE_GROUP_BYTES);
        for (StoredMember each : group.members())
            bytes += MEMBER_BYTES + TextSize.of(groupId) + TextSize.of(each.memberId())
                    + TextSize.of(each.instanceId()) + TextSize.of(each.clientId())
                    + TextSize.of(each.clientHost()) + PROTOCOL_BYTES + each.subscription().size()
                    + each.assignment().size();
        return bytes;
    }

    // ---- consumer groups

    private static long part(ConsumerGroupRecord record, StoredConsumerGroup group) {
        return switch (record) {
            case ConsumerGroupRecord.EpochChanged _ -> 0;
            case ConsumerGroupRecord.TargetCompleted _ -> 0;
            case ConsumerGroupRecord.MemberChanged each ->
                of(each.groupId(), each.memberId(), group.members().get(each.memberId()));
            case ConsumerGroupRecord.TargetChanged each -> of(group.targets().get(each.memberId()));
            case ConsumerGroupRecord.AssignmentChanged each -> of(group.assignments().get(each.memberId()));
            case ConsumerGroupRecord.ExpressionChanged each ->
                of(each.expression(), group.expressions().get(each.expression()));
        };
    }

    /** Returns the size of a member without its partitions; 0 for null. */
    public static long of(String groupId, String memberId, @Nullable ConsumerMember member) {
        if (member == null)
            return 0;
        long bytes = ofMember(groupId, memberId) + TextSize.of(member.instanceId())
                + TextSize.of(member.rackId()) + TextSize.of(member.clientId())
                + TextSize.of(member.clientHost()) + TextSize.ofAll(member.topics())
                + TextSize.of(member.expression());
        if (member.classic() != null)
            for (ConsumerMember.Protocol each : member.classic().protocols())
                bytes += PROTOCOL_BYTES + each.name().length() + each.subscription().size();
        return bytes;
    }

    /** The records of a member, its target and its assignment each bring a copy of its id. */
    private static long ofMember(String groupId, String memberId) {
        return MEMBER_BYTES + TextSize.of(groupId) + 2 * TextSize.of(memberId);
    }

    private static long of(@Nullable PartitionSet partitions) {
        return partitions == null ? 0
                : SET_BYTES + (long) TOPIC_BYTES * partitions.topicIds().size()
                        + (long) Integer.BYTES * partitions.size();
    }

    /** Counts its partitions twice: the member reports them, too. */
    private static long of(@Nullable MemberAssignment assignment) {
        if (assignment == null)
            return 0;
        PartitionSet held = assignment.held();
        return 2 * of(held) + (long) HELD_PARTITION_BYTES * held.size();
    }

    private static long of(String expression, @Nullable ResolvedExpression resolved) {
        return resolved == null ? 0 : SET_BYTES + TextSize.of(expression) + TextSize.ofAll(resolved.topics());
    }

    // ---- streams groups

    private static long part(StreamsGroupRecord record, StoredStreamsGroup group) {
        return switch (record) {
            case StreamsGroupRecord.StreamsEpochChanged _ -> of(group.groupEpoch().configs());
            case StreamsGroupRecord.TargetTasksCompleted _ -> 0;
            case StreamsGroupRecord.TopologyChanged _ -> of(group.topology());
            case StreamsGroupRecord.StreamsMemberChanged each ->
                of(each.groupId(), each.memberId(), group.members().get(each.memberId()));
            case StreamsGroupRecord.TargetTasksChanged each -> of(group.targets().get(each.memberId()));
            case StreamsGroupRecord.MemberTasksChanged each -> of(group.tasks().get(each.memberId()));
        };
    }

    /** Returns the size of a member without its tasks; 0 for null. */
    public static long of(String groupId, String memberId, @Nullable StreamsMember member) {
        return member == null ? 0
                : ofMember(groupId, memberId) + 2 * SET_BYTES + TextSize.of(member.instanceId())
                        + TextSize.of(member.rackId()) + TextSize.of(member.clientId())
                        + TextSize.of(member.clientHost()) + TextSize.of(member.processId())
                        + (member.endpoint() == null ? 0 : TextSize.of(member.endpoint().host()))
                        + of(member.clientTags());
    }

    /** Returns the size of an application and its plan; 0 for null. */
    public static long of(@Nullable StreamsTopology topology) {
        long bytes = 0;
        for (Subtopology each : topology == null ? List.<Subtopology>of() : topology.subtopologies())
            bytes += SUBTOPOLOGY_BYTES + TextSize.of(each.id()) + TextSize.ofAll(each.sourceTopics())
                    + TextSize.ofAll(each.repartitionSinks()) + of(each.repartitionSources())
                    + of(each.changelogs())
                    + each.copartitionGroups().stream().mapToLong(TextSize::ofAll).sum();
        return bytes;
    }

    private static long of(List<InternalTopic> topics) {
        return topics.stream().mapToLong(each -> SET_BYTES + TextSize.of(each.name()) + of(each.configs()))
                .sum();
    }

    private static long of(Map<String, String> entries) {
        return (long) MAP_ENTRY_BYTES * entries.size() + TextSize.ofAll(entries.keySet())
                + TextSize.ofAll(entries.values());
    }

    private static long of(@Nullable Tasks tasks) {
        return tasks == null ? 0 : SET_BYTES + (long) TARGET_TASK_BYTES * tasks.roles().size();
    }

    private static long of(@Nullable MemberTasks tasks) {
        return tasks == null ? 0
                : 3 * SET_BYTES + (long) HELD_TASK_BYTES
                        * (tasks.assigned().roles().size() + tasks.revoking().roles().size());
    }

    // ---- share groups

    private static long part(ShareGroupRecord record, StoredShareGroup group) {
        return switch (record) {
            case ShareGroupRecord.EpochChanged _ -> 0;
            case ShareGroupRecord.TargetCompleted _ -> 0;
            case ShareGroupRecord.MemberChanged each ->
                of(each.groupId(), each.memberId(), group.members().get(each.memberId()));
            case ShareGroupRecord.TargetChanged each -> of(group.targets().get(each.memberId()));
            case ShareGroupRecord.AssignmentChanged each -> of(group.assignments().get(each.memberId()));
            case ShareGroupRecord.StatesChanged _ -> of(group.states());
        };
    }

    /** Returns the size of a member without its partitions; 0 for null. */
    public static long of(String groupId, String memberId, @Nullable ShareMember member) {
        return member == null ? 0
                : ofMember(groupId, memberId) + TextSize.of(member.rackId()) + TextSize.of(member.clientId())
                        + TextSize.of(member.clientHost()) + TextSize.ofAll(member.topics());
    }

    private static long of(@Nullable ShareMemberAssignment assignment) {
        return assignment == null ? 0 : of(assignment.partitions());
    }

    private static long of(StoredStates states) {
        return states.equals(StoredStates.NONE) ? 0
                : SET_BYTES + of(states.all()) + (long) MAP_ENTRY_BYTES * states.names().size()
                        + TextSize.ofAll(states.names().values());
    }
}
