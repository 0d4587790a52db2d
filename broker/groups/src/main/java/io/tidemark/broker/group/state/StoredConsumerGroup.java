package io.tidemark.broker.group.state;

import io.tidemark.broker.group.member.SenderIdentity.Roster;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.ExpressionChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetCompleted;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A consumer group (KIP-848) as its records describe it: the members, the partitions that each should have, and those
 * that it has. Immutable; a change copies only what it affects.
 *
 * @param expressions the regular expressions that members subscribe to, with the topics that match
 * @param holders the member that holds each partition
 */
public record StoredConsumerGroup(GroupEpoch groupEpoch, TargetEpoch target,
        PSortedMap<String, ConsumerMember> members, PMap<String, PartitionSet> targets,
        PMap<String, MemberAssignment> assignments, PSortedMap<String, ResolvedExpression> expressions,
        PMap<Partition, String> holders, MemberIndex byInstance,
        MemberIndex byExpression) implements AssignedGroup, Roster {
    /** A group without any record; it does not exist. */
    public static final StoredConsumerGroup NOTHING = new StoredConsumerGroup(new GroupEpoch(0, 0),
            new TargetEpoch(0, 0), TreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(),
            TreePMap.empty(), HashTreePMap.empty(), MemberIndex.EMPTY, MemberIndex.EMPTY);

    private record Partition(Uuid topicId, int number) {}

    @Override
    public int epoch() {
        return groupEpoch.epoch();
    }

    /** The hash over the subscribed topics at that epoch. */
    public long topicsHash() {
        return groupEpoch.topicsHash();
    }

    @Override
    public String kind() {
        return "consumer";
    }

    @Override
    public @Nullable String memberOf(@Nullable String instanceId) {
        return byInstance.first(instanceId);
    }

    /** Whether a member subscribes to a regular expression. */
    public boolean isUsed(String expression) {
        return byExpression.first(expression) != null;
    }

    @Override
    public boolean isReplaceable(String memberId) {
        ConsumerMember member = members.get(memberId);
        // A member with the classic protocol does not tell that it leaves for a while.
        return memberEpoch(memberId) == MemberAssignment.LEFT_FOR_A_WHILE
                || (member != null && member.classic() != null);
    }

    @Override
    public int memberEpoch(String memberId) {
        return assignment(memberId).epoch();
    }

    @Override
    public int previousMemberEpoch(String memberId) {
        return assignment(memberId).previousEpoch();
    }

    /** The partitions that a member should have. */
    public PartitionSet target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSet.EMPTY);
    }

    /** The partitions that a member has. */
    public MemberAssignment assignment(String memberId) {
        return assignments.getOrDefault(memberId, MemberAssignment.NONE);
    }

    /** Returns those of these partitions that no other member holds. */
    public PartitionSet free(PartitionSet wanted, String memberId) {
        return wanted.filtered((topicId, number) -> holders
                .getOrDefault(new Partition(topicId, number), memberId).equals(memberId));
    }

    /** Returns the records that delete the group, which must have no members. */
    public List<GroupRecord> tombstones(String groupId) {
        List<GroupRecord> records = new ArrayList<>();
        for (String expression : expressions.keySet())
            records.add(new ExpressionChanged(groupId, expression, null));
        records.add(new TargetCompleted(groupId, null));
        records.add(new EpochChanged(groupId, null));
        return records;
    }

    // ---- replay

    /** Returns the group after one more record. */
    public StoredConsumerGroup with(ConsumerGroupRecord record) {
        return switch (record) {
            case EpochChanged changed -> new StoredConsumerGroup(
                    Objects.requireNonNullElse(changed.value(), NOTHING.groupEpoch), target, members, targets,
                    assignments, expressions, holders, byInstance, byExpression);
            case TargetCompleted completed -> new StoredConsumerGroup(groupEpoch,
                    Objects.requireNonNullElse(completed.value(), NOTHING.target), members, targets,
                    assignments, expressions, holders, byInstance, byExpression);
            case MemberChanged changed -> with(changed);
            case TargetChanged changed -> new StoredConsumerGroup(groupEpoch, target, members,
                    with(targets, changed.memberId(), changed.value()), assignments, expressions, holders,
                    byInstance, byExpression);
            case AssignmentChanged changed -> with(changed);
            case ExpressionChanged changed -> new StoredConsumerGroup(groupEpoch, target, members, targets,
                    assignments, with(expressions, changed.expression(), changed.value()), holders,
                    byInstance, byExpression);
        };
    }

    private StoredConsumerGroup with(MemberChanged changed) {
        String memberId = changed.memberId();
        ConsumerMember before = members.get(memberId);
        ConsumerMember after = changed.value();
        return new StoredConsumerGroup(groupEpoch, target, with(members, memberId, after), targets,
                assignments, expressions, holders,
                byInstance.changed(memberId, before == null ? null : before.instanceId(),
                        after == null ? null : after.instanceId()),
                byExpression.changed(memberId, expression(before), expression(after)));
    }

    private static @Nullable String expression(@Nullable ConsumerMember member) {
        return member == null || member.expression().isEmpty() ? null : member.expression();
    }

    private StoredConsumerGroup with(AssignmentChanged changed) {
        String memberId = changed.memberId();
        PartitionSet before = assignment(memberId).held();
        PartitionSet after = changed.value() == null ? PartitionSet.EMPTY : changed.value().held();
        List<Partition> released = new ArrayList<>();
        before.minus(after).forEach((topicId, number) -> {
            Partition partition = new Partition(topicId, number);
            if (memberId.equals(holders.get(partition)))
                released.add(partition);
        });
        Map<Partition, String> taken = new HashMap<>();
        after.minus(before)
                .forEach((topicId, number) -> taken.put(new Partition(topicId, number), memberId));
        return new StoredConsumerGroup(groupEpoch, target, members, targets,
                with(assignments, memberId, changed.value()), expressions,
                holders.minusAll(released).plusAll(taken), byInstance, byExpression);
    }

    private static <V> PMap<String, V> with(PMap<String, V> map, String key, @Nullable V value) {
        return value == null ? map.minus(key) : map.plus(key, value);
    }

    private static <V> PSortedMap<String, V> with(PSortedMap<String, V> map, String key,
            @Nullable V value) {
        return value == null ? map.minus(key) : map.plus(key, value);
    }

    /** Whether no record is left of the group. */
    boolean isNothing() {
        return groupEpoch.equals(NOTHING.groupEpoch) && target.equals(NOTHING.target) && members.isEmpty()
                && targets.isEmpty() && assignments.isEmpty() && expressions.isEmpty();
    }
}
