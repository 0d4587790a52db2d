package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles static members that join with a new member id after a restart (KIP-345). */
final class StaticMembers {
    private final Rebalances rebalances;

    StaticMembers(Rebalances rebalances) {
        this.rebalances = rebalances;
    }

    /** Replaces the old member; the new one gets its assignment. A stable group does not rebalance. */
    void replace(ClassicGroup group, Member old, Member successor, JoinReply reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String leaderBefore = group.members().leader();
        boolean hasOtherTopics = Subscription.differ(group.subscription(old), group.subscription(successor));
        fence(group, old, step);
        group.members().replace(old, successor);
        group.state().removeMissing(old.id());
        group.beginSession(successor, step);
        successor.awaitJoin(reply);
        if (group.state() instanceof ClassicGroupState.Stable && !hasOtherTopics
                && Objects.equals(group.members().selectProtocol(), group.protocol()))
            store(group, successor, reply, leaderBefore, step);
        else
            rebalances.join(group, successor,
                    new RebalanceReason("a static member was replaced", successor.id(), null),
                    step);
    }

    private static void fence(ClassicGroup group, Member old,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        group.endSession(old, step);
        old.failPending(Errors.FENCED_INSTANCE_ID, old.id());
    }

    /**
     * Responds only once it is stored: otherwise the next coordinator would fence the new member in favour of the old
     * one.
     */
    private static void store(ClassicGroup group, Member member, JoinReply reply,
            @Nullable String leaderBefore, CoordinatorStep<GroupsState, GroupRecord> step) {
        int generation = group.generation();
        step.append(List.of(group.toRecord(Member::assignment, step.wallMs())), (error, later) -> {
            // After a rebalance or another replacement the member has its response already.
            boolean isAwaited = group.state() instanceof ClassicGroupState.Stable
                    && group.generation() == generation
                    && member.awaitsJoin(reply);
            if (!isAwaited)
                return;
            group.beginSession(member, later);
            if (error == Errors.NONE)
                member.answerJoin(response(group, member, reply, leaderBefore));
            else
                member.refuseJoin(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR), "");
        });
    }

    /**
     * The leader must not compute assignments now. Old clients lack that flag, and get the old member's id as the
     * leader.
     */
    static JoinGroupResponseData response(ClassicGroup group, Member member, JoinReply reply,
            @Nullable String leaderBefore) {
        JoinGroupResponseData joined = group.joinResponse(member);
        if (reply.maySkipAssignment())
            return joined.setSkipAssignment(group.members().isLeader(member));
        return joined.setLeader(leaderBefore).setMembers(List.of());
    }
}
