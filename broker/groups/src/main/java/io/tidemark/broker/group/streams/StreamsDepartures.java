package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.RebalanceReason;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.member.SenderIdentity.Claim;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.streams.StreamsTimer.FirstMembers;
import io.tidemark.broker.group.streams.StreamsTimer.Revocation;
import io.tidemark.broker.group.streams.StreamsTimer.Session;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.replica.MetadataCache;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles members that leave, fall silent, or do not give up tasks in time. */
final class StreamsDepartures {
    /** The pause before a failed append is repeated. */
    private static final int RETRY_MS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(StreamsDepartures.class);

    private final MetadataCache metadata;
    private final StreamsSessions sessions;
    private final TaskRebalance rebalance;

    StreamsDepartures(MetadataCache metadata, StreamsSessions sessions, TaskRebalance rebalance) {
        this.metadata = metadata;
        this.sessions = sessions;
        this.rebalance = rebalance;
    }

    void leave(StreamsHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        StreamsGroupHeartbeatRequestData body = heartbeat.body();
        StoredStreamsGroup group = step.newest().streamsGroup(body.groupId());
        GroupRefusal refusal = SenderIdentity.refusalToLeave(body.groupId(), group,
                new Claim(body.memberId(), body.instanceId(), body.memberEpoch()));
        if (refusal != null) {
            heartbeat.refuse(refusal);
            return;
        }
        StreamsChange change = new StreamsChange(body.groupId(), Objects.requireNonNull(group));
        if (body.shutdownApplication())
            sessions.group(body.groupId()).requestShutdown(body.memberId());
        if (body.memberEpoch() == MemberAssignment.LEFT_FOR_A_WHILE)
            pause(change, body.memberId());
        else
            remove(change, body.memberId(), step);
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberId(body.memberId()).setMemberEpoch(body.memberEpoch());
        sessions.append(change, step,
                heartbeat.respondingWith(new StreamsHeartbeat.Result(response, List.of())));
    }

    /** Keeps the tasks of a static member that will return within its session, but for those that it had to give up. */
    private static void pause(StreamsChange change, String memberId) {
        MemberTasks now = change.group().tasks(memberId);
        change.add(new MemberTasksChanged(change.groupId(), memberId,
                new MemberTasks(MemberAssignment.LEFT_FOR_A_WHILE, MemberAssignment.LEFT_FOR_A_WHILE,
                        Phase.STABLE, now.assigned(), Tasks.NONE, now.activeSince())));
    }

    private void remove(StreamsChange change, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        LiveApplication live = sessions.group(change.groupId());
        change.remove(memberId);
        sessions.end(change.groupId(), memberId, step);
        rebalance(change, true, live, step);
    }

    private void rebalance(StreamsChange change, boolean hasChanged, LiveApplication live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StreamsTopology topology = change.group().topology();
        if (topology != null)
            rebalance.update(change, hasChanged, live.planned(topology, metadata.get()), live, step);
    }

    /** Distributes the tasks among the first members of a group. */
    void onFirstMembers(FirstMembers timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = step.newest().streamsGroup(timer.groupId());
        if (group == null || group.members().isEmpty())
            return;
        StreamsChange change = new StreamsChange(timer.groupId(), group);
        rebalance(change, false, sessions.group(timer.groupId()), step);
        if (!change.records().isEmpty())
            sessions.append(change, step, (_, _) -> {});
    }

    /** Removes a member whose session has expired. */
    void onSession(Session timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (sessions.hasExpired(timer, step))
            expel(timer.groupId(), timer.memberId(), "a member's session timed out", step, (_, _) -> {});
    }

    /** Removes a member that still has tasks after the time that it has itself allowed for that. */
    void onRevocation(Revocation timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = step.newest().streamsGroup(timer.groupId());
        MemberTasks tasks = group == null ? MemberTasks.NONE : group.tasks(timer.memberId());
        if (tasks.phase() == Phase.REVOKING && tasks.epoch() == timer.epoch())
            expel(timer.groupId(), timer.memberId(), "a member did not revoke its tasks in time", step,
                    (error, later) -> {
                        if (error != Errors.NONE)
                            later.setTimer(timer, RETRY_MS);
                    });
    }

    private void expel(String groupId, String memberId, String why,
            CoordinatorStep<GroupsState, GroupRecord> step, AppendCallback<GroupsState, GroupRecord> then) {
        StoredStreamsGroup group = step.newest().streamsGroup(groupId);
        if (group == null || !group.members().containsKey(memberId)) {
            sessions.end(groupId, memberId, step);
            return;
        }
        LOG.info("Group {}: {}", new RebalanceReason(groupId), new RebalanceReason(why, memberId, null));
        StreamsChange change = new StreamsChange(groupId, group);
        remove(change, memberId, step);
        sessions.append(change, step, then);
    }
}
