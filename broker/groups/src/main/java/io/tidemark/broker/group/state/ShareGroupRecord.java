package io.tidemark.broker.group.state;

import io.tidemark.broker.group.state.ConsumerGroupRecord.GroupEpoch;
import io.tidemark.broker.group.state.ConsumerGroupRecord.TargetEpoch;
import org.jspecify.annotations.Nullable;

/** A record of a share group (KIP-932). A value of null deletes what the key names. */
public sealed interface ShareGroupRecord extends GroupRecord {
    /** The group's epoch, which rises with each change of its members or of the partitions that they can have. */
    record EpochChanged(String groupId, @Nullable GroupEpoch value) implements ShareGroupRecord {}

    /** What a member has said of itself. */
    record MemberChanged(String groupId, String memberId, @Nullable ShareMember value)
            implements
                ShareGroupRecord {}

    /** The group's epoch for which the partitions have been distributed; the last record of a new distribution. */
    record TargetCompleted(String groupId, @Nullable TargetEpoch value) implements ShareGroupRecord {}

    /** The partitions that a member should have. */
    record TargetChanged(String groupId, String memberId, @Nullable PartitionSet value)
            implements
                ShareGroupRecord {}

    /** The partitions that a member has. */
    record AssignmentChanged(String groupId, String memberId, @Nullable ShareMemberAssignment value)
            implements
                ShareGroupRecord {}

    /** The partitions whose states are stored for the group. */
    record StatesChanged(String groupId, @Nullable StoredStates value) implements ShareGroupRecord {}
}
