package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.state.AssignedPartitions;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import org.jspecify.annotations.Nullable;

/** The steps of a member from the partitions that it has to those that it should have. A pure function. */
final class Reconciliation {
    private Reconciliation() {}

    /**
     * Returns the member's next assignment; the same one if there is nothing to do, or if it must wait.
     *
     * <pre>
     *   STABLE --it has too much--> REVOKING --it has given that up--> WAITING --others have, too--> STABLE
     * </pre>
     *
     * @param owned the partitions that the member says it has; null if it does not say
     */
    static MemberAssignment next(StoredConsumerGroup group, String memberId, @Nullable PartitionSet owned) {
        MemberAssignment now = group.assignment(memberId);
        if (now.phase() == Phase.REVOKING && has(owned, now.revoking()))
            return now;
        if (now.phase() == Phase.STABLE && now.epoch() == group.targetEpoch())
            return now;
        PartitionSet target = group.target(memberId);
        AssignedPartitions kept = now.assigned().and(target);
        AssignedPartitions surplus = now.assigned().minus(target);
        if (has(owned, surplus))
            return new MemberAssignment(now.epoch(), now.previousEpoch(), Phase.REVOKING, kept, surplus);
        PartitionSet missing = target.minus(kept.all());
        PartitionSet free = group.free(missing, memberId);
        boolean isNewEpoch = now.epoch() != group.targetEpoch();
        return new MemberAssignment(group.targetEpoch(), isNewEpoch ? now.epoch() : now.previousEpoch(),
                free.equals(missing) ? Phase.STABLE : Phase.WAITING, kept.plus(group.targetEpoch(), free),
                AssignedPartitions.NONE);
    }

    /** Whether all members have their targets of the group's newest epoch. */
    static boolean isComplete(StoredConsumerGroup group) {
        return group.members().keySet().stream().map(group::assignment)
                .allMatch(each -> each.phase() == Phase.STABLE && each.epoch() == group.epoch());
    }

    /** Whether the member has any of these partitions, as far as it is known. */
    private static boolean has(@Nullable PartitionSet owned, AssignedPartitions partitions) {
        return !partitions.all().isEmpty() && (owned == null || !owned.and(partitions.all()).isEmpty());
    }
}
