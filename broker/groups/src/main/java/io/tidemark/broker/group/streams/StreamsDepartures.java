package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.member.SenderIdentity.Claim;
import io.tidemark.broker.group.session.Departures;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.replica.MetadataCache;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;

/** Handles members that leave, fall silent, or do not give up tasks in time. */
final class StreamsDepartures extends Departures<StoredStreamsGroup> {

    private final MetadataCache metadata;
    private final StreamsSessions sessions;
    private final TaskRebalance rebalance;

    StreamsDepartures(MetadataCache metadata, StreamsSessions sessions, TaskRebalance rebalance) {
        super(sessions);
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
        Objects.requireNonNull(group);
        if (body.shutdownApplication())
            sessions.group(body.groupId()).requestShutdown(body.memberId());
        StreamsChange change = body.memberEpoch() == MemberAssignment.LEFT_FOR_A_WHILE
                ? pause(new StreamsChange(body.groupId(), group), body.memberId())
                : removal(body.groupId(), group, body.memberId(), step);
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberId(body.memberId()).setMemberEpoch(body.memberEpoch());
        sessions.append(change, step,
                heartbeat.respondingWith(new StreamsHeartbeat.Result(response, List.of())));
    }

    /** Keeps the tasks of a static member that will return within its session, but for those that it had to give up. */
    private static StreamsChange pause(StreamsChange change, String memberId) {
        MemberTasks now = change.group().tasks(memberId);
        change.add(new MemberTasksChanged(change.groupId(), memberId,
                new MemberTasks(MemberAssignment.LEFT_FOR_A_WHILE, MemberAssignment.LEFT_FOR_A_WHILE,
                        Phase.STABLE, now.assigned(), Tasks.NONE, now.activeSince())));
        return change;
    }

    @Override
    protected StreamsChange removal(String groupId, StoredStreamsGroup group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StreamsChange change = new StreamsChange(groupId, group);
        LiveApplication live = sessions.group(groupId);
        change.remove(memberId);
        sessions.end(groupId, memberId, step);
        rebalance(change, true, live, step);
        return change;
    }

    private void rebalance(StreamsChange change, boolean hasChanged, LiveApplication live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        StreamsTopology topology = change.group().topology();
        if (topology != null)
            rebalance.update(change, hasChanged, live.planned(topology, metadata.get()), live, step);
    }

    /** Distributes the tasks among the first members of a group. */
    void onFirstMembers(FirstMembersTimer timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredStreamsGroup group = step.newest().streamsGroup(timer.groupId());
        if (group == null || group.members().isEmpty())
            return;
        StreamsChange change = new StreamsChange(timer.groupId(), group);
        rebalance(change, false, sessions.group(timer.groupId()), step);
        if (!change.records().isEmpty())
            sessions.append(change, step, (_, _) -> {});
    }
}
