package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Handles SyncGroup: the leader sends the assignments, and each member gets its own. */
final class SyncGroups {
    private final Rebalances rebalances;

    SyncGroups(Rebalances rebalances) {
        this.rebalances = rebalances;
    }

    void sync(@Nullable ClassicGroup group, SyncGroupRequestData request,
            Consumer<SyncGroupResponseData> reply, CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = check(group, request);
        if (group == null || error != Errors.NONE) {
            reply.accept(new SyncGroupResponseData().setErrorCode(error.code()));
            return;
        }
        Member member = group.members().get(request.memberId());
        group.state().removeMissing(member.id());
        if (group.state() instanceof ClassicGroupState.CompletingRebalance completing) {
            member.awaitSync(reply);
            if (group.members().isLeader(member) && !completing.isStoring())
                store(group, completing, request, step);
        } else {
            member.renewSession(step.nowMs());
            reply.accept(group.syncResponse(member));
        }
    }

    private static Errors check(@Nullable ClassicGroup group, SyncGroupRequestData request) {
        if (request.groupId().isEmpty())
            return Errors.INVALID_GROUP_ID;
        if (group == null)
            return Errors.UNKNOWN_MEMBER_ID;
        Errors error = group.members().check(request.memberId(), request.groupInstanceId());
        if (error != Errors.NONE)
            return error;
        if (request.generationId() != group.generation())
            return Errors.ILLEGAL_GENERATION;
        if (isOther(request.protocolType(), group.protocolType())
                || isOther(request.protocolName(), group.protocol()))
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        return switch (group.state()) {
            case ClassicGroupState.Empty _ -> Errors.UNKNOWN_MEMBER_ID;
            case ClassicGroupState.Joining _ -> Errors.REBALANCE_IN_PROGRESS;
            case ClassicGroupState.Joined _ -> Errors.NONE;
        };
    }

    /** Compares a field that old clients do not send. */
    private static boolean isOther(@Nullable String requested, @Nullable String known) {
        return requested != null && known != null && !requested.equals(known);
    }

    private void store(ClassicGroup group, ClassicGroupState.CompletingRebalance completing,
            SyncGroupRequestData request, CoordinatorStep<GroupsState, GroupRecord> step) {
        Map<String, ByteString> assignments = new HashMap<>();
        for (SyncGroupRequestAssignment each : request.assignments())
            assignments.put(each.memberId(), UnsafeByteOperations.unsafeWrap(each.assignment()));
        int generation = group.generation();
        group.transitionTo(completing.storing());
        step.append(
                List.of(group.toRecord(member -> assignments.getOrDefault(member.id(), ByteString.EMPTY),
                        step.wallMs())),
                (error, later) -> {
                    // Otherwise a rebalance has begun meanwhile, and all members have got that error.
                    if (group.generation() == generation
                            && group.state() instanceof ClassicGroupState.CompletingRebalance storing)
                        onStored(group, storing, assignments, error, later);
                });
    }

    private void onStored(ClassicGroup group, ClassicGroupState.CompletingRebalance storing,
            Map<String, ByteString> assignments, Errors error,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (error != Errors.NONE) {
            for (Member member : group.members().all())
                member.refuseSync(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR), step.nowMs());
            rebalances.prepare(group, new RebalanceReason("failed to store its assignment: " + error),
                    step);
            return;
        }
        group.transitionTo(storing.stored());
        group.members().onStored(group.protocol());
        for (Member member : group.members().all()) {
            member.setAssignment(assignments.getOrDefault(member.id(), ByteString.EMPTY));
            member.answerSync(group.syncResponse(member), step.nowMs());
        }
    }
}
