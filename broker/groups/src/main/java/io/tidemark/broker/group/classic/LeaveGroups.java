package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles LeaveGroup, and members whose session has expired. */
final class LeaveGroups {
    private static final short FIRST_WITH_SEVERAL_MEMBERS = 3;

    private final PendingMembers pending;
    private final Rebalances rebalances;

    LeaveGroups(PendingMembers pending, Rebalances rebalances) {
        this.pending = pending;
        this.rebalances = rebalances;
    }

    LeaveGroupResponseData leave(@Nullable ClassicGroup group, LeaveGroupRequestData request, short version,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (request.groupId().isEmpty())
            return new LeaveGroupResponseData().setErrorCode(Errors.INVALID_GROUP_ID.code());
        if (version < FIRST_WITH_SEVERAL_MEMBERS) {
            MemberIdentity only = new MemberIdentity().setMemberId(request.memberId());
            return new LeaveGroupResponseData()
                    .setErrorCode(leave(group, request.groupId(), only, step).code());
        }
        List<MemberResponse> responses = new ArrayList<>();
        for (MemberIdentity identity : request.members())
            responses.add(
                    new MemberResponse().setMemberId(identity.memberId())
                            .setGroupInstanceId(identity.groupInstanceId())
                            .setErrorCode(leave(group, request.groupId(), identity, step).code()));
        return new LeaveGroupResponseData().setMembers(responses);
    }

    private Errors leave(@Nullable ClassicGroup group, String groupId, MemberIdentity identity,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (pending.remove(groupId, identity.memberId(), step)) {
            if (group != null)
                rebalances.completeIfAllHaveJoined(group, step);
            return Errors.NONE;
        }
        if (group == null)
            return Errors.UNKNOWN_MEMBER_ID;
        // Operators remove a static member by its instance id alone.
        Member named = identity.memberId().isEmpty() ? group.members().findStatic(identity.groupInstanceId())
                : null;
        String memberId = named == null ? identity.memberId() : named.id();
        Errors error = group.members().check(memberId, identity.groupInstanceId());
        if (error == Errors.NONE)
            rebalances.remove(group, group.members().get(memberId), Errors.UNKNOWN_MEMBER_ID,
                    new RebalanceReason("a member left", memberId, identity.reason()), step);
        return error;
    }

    void onPending(@Nullable ClassicGroup group, GroupTimer.Pending timer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (pending.remove(timer.groupId(), timer.memberId(), step) && group != null)
            rebalances.completeIfAllHaveJoined(group, step);
    }

    /**
     * Removes a member whose session has expired. A heartbeat only notes the time, which is cheap; so the timer may
     * find the member alive, and is then set again.
     */
    void onSession(ClassicGroup group, GroupTimer.Session timer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Member member = group.members().find(timer.memberId());
        if (member == null)
            return;
        long remainingMs = member.remainingMs(step.nowMs());
        if (remainingMs > 0)
            step.setTimer(timer, remainingMs);
        else
            rebalances.remove(group, member, Errors.UNKNOWN_MEMBER_ID,
                    new RebalanceReason("a member's session timed out", member.id(), null), step);
    }
}
