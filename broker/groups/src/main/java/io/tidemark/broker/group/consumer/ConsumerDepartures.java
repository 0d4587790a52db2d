package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.consumer.ConsumerTimer.Rejoin;
import io.tidemark.broker.group.consumer.ConsumerTimer.Search;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.member.SenderIdentity.Claim;
import io.tidemark.broker.group.session.Departures;
import io.tidemark.broker.group.state.AssignedPartitions;
import io.tidemark.broker.group.state.ConsumerGroupRecord.AssignmentChanged;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.Errors;

/** Handles members that leave, fall silent, or do not give up partitions in time. */
final class ConsumerDepartures extends Departures<StoredConsumerGroup> {
    private static final short FIRST_WITH_SEVERAL_MEMBERS = 3;

    private final ConsumerSessions sessions;
    private final GroupRebalance rebalance;
    private final ExpressionSearches searches;
    private final GroupConversions conversions;

    ConsumerDepartures(ConsumerSessions sessions, GroupRebalance rebalance, ExpressionSearches searches,
            GroupConversions conversions) {
        super(sessions);
        this.sessions = sessions;
        this.rebalance = rebalance;
        this.searches = searches;
        this.conversions = conversions;
    }

    void leave(ConsumerHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        ConsumerGroupHeartbeatRequestData body = heartbeat.body();
        StoredConsumerGroup group = step.newest().consumerGroup(body.groupId());
        GroupRefusal refusal = SenderIdentity.refusalToLeave(body.groupId(), group,
                new Claim(body.memberId(), body.instanceId(), body.memberEpoch()));
        if (refusal != null) {
            heartbeat.refuse(refusal);
            return;
        }
        GroupChange change = new GroupChange(body.groupId(), Objects.requireNonNull(group));
        if (body.memberEpoch() == MemberAssignment.LEFT_FOR_A_WHILE)
            pause(change, body.memberId());
        else
            remove(change, Set.of(body.memberId()), step);
        ConsumerGroupHeartbeatResponseData response = new ConsumerGroupHeartbeatResponseData()
                .setMemberId(body.memberId()).setMemberEpoch(body.memberEpoch());
        sessions.append(change, step, heartbeat.respondingWith(response));
    }

    /** Keeps the partitions of a static member that will return within its session, but for those that it had to give up. */
    private static void pause(GroupChange change, String memberId) {
        MemberAssignment now = change.group().assignment(memberId);
        change.add(new AssignmentChanged(change.groupId(), memberId,
                new MemberAssignment(MemberAssignment.LEFT_FOR_A_WHILE, MemberAssignment.LEFT_FOR_A_WHILE,
                        Phase.STABLE, now.assigned(), AssignedPartitions.NONE)));
    }

    private void remove(GroupChange change, Set<String> memberIds,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        for (String memberId : memberIds) {
            change.remove(memberId);
            sessions.end(change.groupId(), memberId, step);
        }
        change.dropUnusedExpressions()
                .forEach(each -> searches.forget(new Search(change.groupId(), each)));
        if (conversions.downgradeAfterDeparture(change, step))
            return;
        SortedSet<String> topics = LiveGroup.subscribed(change.group());
        rebalance.update(change, true, topics, step.wallMs());
        LiveGroup left = sessions.group(change.groupId());
        if (left != null)
            left.subscribe(topics);
    }

    /** Handles LeaveGroup, by which members with the classic protocol leave and operators remove static ones. */
    void leave(StoredConsumerGroup group, LeaveGroupRequestData request, short version,
            Consumer<LeaveGroupResponseData> reply, CoordinatorStep<GroupsState, GroupRecord> step) {
        List<MemberIdentity> named = version >= FIRST_WITH_SEVERAL_MEMBERS ? request.members()
                : List.of(new MemberIdentity().setMemberId(request.memberId()));
        Set<String> leaving = new LinkedHashSet<>();
        LeaveGroupResponseData response = new LeaveGroupResponseData();
        for (MemberIdentity each : named) {
            String memberId = each.memberId().isEmpty()
                    ? Objects.requireNonNullElse(group.memberOf(each.groupInstanceId()), "")
                    : each.memberId();
            Errors error = ClassicMembers.identify(group, memberId, each.groupInstanceId());
            if (error == Errors.NONE)
                leaving.add(memberId);
            if (version >= FIRST_WITH_SEVERAL_MEMBERS)
                response.members().add(new MemberResponse().setMemberId(each.memberId())
                        .setGroupInstanceId(each.groupInstanceId()).setErrorCode(error.code()));
            else
                response.setErrorCode(error.code());
        }
        if (leaving.isEmpty())
            reply.accept(response);
        else
            leave(new GroupChange(request.groupId(), group), leaving, response, reply, step);
    }

    private void leave(GroupChange change, Set<String> memberIds, LeaveGroupResponseData response,
            Consumer<LeaveGroupResponseData> reply, CoordinatorStep<GroupsState, GroupRecord> step) {
        remove(change, memberIds, step);
        sessions.append(change, step, (error, _) -> reply.accept(error == Errors.NONE ? response
                : new LeaveGroupResponseData().setErrorCode(
                        AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR).code())));
    }

    /** Removes a member with the classic protocol that has not joined again, or not synced, in time. */
    void onRejoin(Rejoin timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        LiveGroup group = sessions.group(timer.groupId());
        if (group != null && group.endRejoin(timer.memberId()))
            expel(timer.groupId(), timer.memberId(), "a member did not rejoin or sync in time", step,
                    (_, _) -> {});
    }

    @Override
    protected GroupChange removal(String groupId, StoredConsumerGroup group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        GroupChange change = new GroupChange(groupId, group);
        remove(change, Set.of(memberId), step);
        return change;
    }
}
