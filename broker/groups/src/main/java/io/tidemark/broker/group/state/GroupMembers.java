package io.tidemark.broker.group.state;

import io.tidemark.broker.coordinator.CoordinatorStep;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The information about a group's members that its offsets need, independent of the rebalance protocol. Called on the
 * shard of the group's partition, during a step.
 */
public interface GroupMembers {
    /**
     * The member or consumer that commits offsets.
     *
     * @param memberId empty for a consumer without group membership
     * @param instanceId of a static member; null otherwise
     * @param generation or member epoch; -1 for a consumer without group membership
     * @param topics with the partitions whose offsets it commits; empty if it commits none
     */
    record Committer(String memberId, @Nullable String instanceId, int generation,
            List<OffsetCommitRequestTopic> topics) {
        public Committer(String memberId, @Nullable String instanceId, int generation) {
            this(memberId, instanceId, generation, List.of());
        }
    }

    /** Whether a commit is allowed now; if so it renews the member's session as a heartbeat does. */
    Errors mayCommit(String groupId, Committer committer, CoordinatorStep<GroupsState, GroupRecord> step);

    /** Whether a member may read the committed offsets now; consumers without group membership always may. */
    default Errors mayFetch(String groupId, Committer reader,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return Errors.NONE;
    }

    boolean hasMembers(String groupId);

    /** Whether the group has members, or assigned member ids that are not used yet. */
    default boolean isInUse(String groupId) {
        return hasMembers(groupId);
    }

    /** Whether a member subscribes to the topic; true also if a subscription is unreadable. */
    boolean isSubscribed(String groupId, String topic);

    /** The wall-clock time since which the group has no members; empty if it has some, or never had any. */
    OptionalLong emptySinceMs(String groupId, GroupsState state);

    /** Removes what is left in memory of a deleted group, which has no members. */
    default void removeGroup(String groupId) {}
}
