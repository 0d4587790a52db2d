package io.tidemark.broker.group.state;

import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import io.tidemark.broker.group.state.ShareGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.EpochChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.MemberChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.StatesChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetChanged;
import io.tidemark.broker.group.state.ShareGroupRecord.TargetCompleted;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A share group (KIP-932) as its records describe it: the members, the partitions that each should have and has, and
 * the partitions whose states are stored. Immutable; a change copies only what it affects.
 */
public record StoredShareGroup(GroupEpoch groupEpoch, TargetEpoch target,
        PSortedMap<String, ShareMember> members, PMap<String, PartitionSet> targets,
        PMap<String, ShareMemberAssignment> assignments, StoredStates states) implements AssignedGroup {
    /** A group without any record; it does not exist. */
    public static final StoredShareGroup NOTHING = new StoredShareGroup(new GroupEpoch(0, 0),
            new TargetEpoch(0, 0), TreePMap.empty(), HashTreePMap.empty(), HashTreePMap.empty(),
            StoredStates.NONE);

    @Override
    public int epoch() {
        return groupEpoch.epoch();
    }

    /** The partitions that a member should have. */
    public PartitionSet target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSet.EMPTY);
    }

    /** The partitions that a member has. */
    public ShareMemberAssignment assignment(String memberId) {
        return assignments.getOrDefault(memberId, ShareMemberAssignment.NONE);
    }

    /** Returns the records that delete the group, which must have no members. */
    public List<GroupRecord> tombstones(String groupId) {
        return List.of(new TargetCompleted(groupId, null), new StatesChanged(groupId, null),
                new EpochChanged(groupId, null));
    }

    // ---- replay

    /** Returns the group after one more record. */
    public StoredShareGroup with(ShareGroupRecord record) {
        return switch (record) {
            case EpochChanged changed ->
                new StoredShareGroup(Objects.requireNonNullElse(changed.value(), NOTHING.groupEpoch), target,
                        members, targets, assignments, states);
            case TargetCompleted completed ->
                new StoredShareGroup(groupEpoch,
                        Objects.requireNonNullElse(completed.value(), NOTHING.target),
                        members, targets, assignments, states);
            case MemberChanged changed -> new StoredShareGroup(groupEpoch, target,
                    changed.value() == null ? members.minus(changed.memberId())
                            : members.plus(changed.memberId(), changed.value()),
                    targets, assignments, states);
            case TargetChanged changed -> new StoredShareGroup(groupEpoch, target, members,
                    with(targets, changed.memberId(), changed.value()), assignments, states);
            case AssignmentChanged changed -> new StoredShareGroup(groupEpoch, target, members, targets,
                    with(assignments, changed.memberId(), changed.value()), states);
            case StatesChanged changed ->
                new StoredShareGroup(groupEpoch, target, members, targets, assignments,
                        Objects.requireNonNullElse(changed.value(), StoredStates.NONE));
        };
    }

    private static <V> PMap<String, V> with(PMap<String, V> map, String key, @Nullable V value) {
        return value == null ? map.minus(key) : map.plus(key, value);
    }

    /** Whether no record is left of the group. */
    boolean isNothing() {
        return groupEpoch.equals(NOTHING.groupEpoch) && target.equals(NOTHING.target) && members.isEmpty()
                && targets.isEmpty() && assignments.isEmpty() && states.equals(StoredStates.NONE);
    }
}
