package io.tidemark.broker.group.state;

import org.jspecify.annotations.Nullable;

/** A record of a consumer group (KIP-848). A value of null deletes what the key names. */
public sealed interface ConsumerGroupRecord extends GroupRecord {
    /** The group's epoch, which rises with each change of its members or their topics. */
    record EpochChanged(String groupId, @Nullable GroupEpoch value) implements ConsumerGroupRecord {}

    /** What a member has said of itself. */
    record MemberChanged(String groupId, String memberId, @Nullable ConsumerMember value)
            implements
                ConsumerGroupRecord {}

    /** The group's epoch for which the partitions have been distributed; the last record of a new distribution. */
    record TargetCompleted(String groupId, @Nullable TargetEpoch value) implements ConsumerGroupRecord {}

    /** The partitions that a member should have. */
    record TargetChanged(String groupId, String memberId, @Nullable PartitionSet value)
            implements
                ConsumerGroupRecord {}

    /** The partitions that a member has. */
    record AssignmentChanged(String groupId, String memberId, @Nullable MemberAssignment value)
            implements
                ConsumerGroupRecord {}

    /** The topics that match a regular expression. */
    record ExpressionChanged(String groupId, String expression, @Nullable ResolvedExpression value)
            implements
                ConsumerGroupRecord {}

    /**
     * An epoch of a group.
     *
     * @param topicsHash a hash over the partitions of all subscribed topics; 0 if there are none
     */
    record GroupEpoch(int epoch, long topicsHash) {}

    /**
     * The epoch of a distribution.
     *
     * @param timestampMs the wall-clock time at which it was made; 0 if unknown
     */
    record TargetEpoch(int epoch, long timestampMs) {}
}
