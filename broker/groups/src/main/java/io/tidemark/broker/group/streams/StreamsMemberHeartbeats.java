package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.member.SenderIdentity;
import io.tidemark.broker.group.member.SenderIdentity.Claim;
import io.tidemark.broker.group.session.MemberSessions.Revoking;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSizes;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import io.tidemark.broker.group.state.StreamsGroupRecord.MemberTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.StreamsMemberChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TargetTasksChanged;
import io.tidemark.broker.group.state.StreamsGroupRecord.TopologyChanged;
import io.tidemark.broker.group.state.StreamsMember;
import io.tidemark.broker.group.streams.LiveApplication.Planned;
import io.tidemark.broker.group.topology.StreamsTopology;
import io.tidemark.broker.group.topology.Subtopology;
import io.tidemark.broker.group.topology.TaskId;
import io.tidemark.broker.group.topology.TaskRole;
import io.tidemark.broker.group.topology.Tasks;
import io.tidemark.broker.replica.MetadataCache;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.jspecify.annotations.Nullable;

/** Handles the heartbeats of members that join or stay. */
record StreamsMemberHeartbeats(MetadataCache metadata, StreamsConfigs configs, StreamsSessions sessions,
        TaskRebalance rebalance, GroupBudgets budgets) {
    private static final short FIRST_WITH_TAGS = 1;

    /** What a heartbeat says, compared with what the group knows. */
    private record Update(String memberId, @Nullable String replaced, @Nullable StreamsMember before,
            StreamsMember after, StreamsTopology topology, @Nullable Tasks owned) {
        /** Whether tasks may have to be distributed differently. */
        boolean isRelevant() {
            return before == null || before.topologyEpoch() != after.topologyEpoch()
                    || !Objects.equals(before.rackId(), after.rackId())
                    || !before.processId().equals(after.processId())
                    || !before.clientTags().equals(after.clientTags());
        }
    }

    void handle(StreamsHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        StoredStreamsGroup group = Objects.requireNonNullElse(step.newest().streamsGroup(groupId),
                StoredStreamsGroup.NOTHING);
        Tasks owned = heartbeat.owned();
        SenderIdentity sender = SenderIdentity.of(groupId, group,
                new Claim(memberId, heartbeat.body().instanceId(), heartbeat.body().memberEpoch()),
                () -> !sessions.group(groupId).reports().isConfirmed(memberId, group.memberEpoch(memberId))
                        && owned != null && group.tasks(memberId).assigned().hasAllOf(owned));
        StreamsMember before = group.members().get(sender.knownAs(memberId));
        StreamsTopology topology = topology(group, heartbeat);
        GroupRefusal refusal = refusal(group, heartbeat, sender, before, topology);
        if (refusal != null || topology == null) {
            heartbeat.refuse(Objects.requireNonNullElse(refusal,
                    new GroupRefusal(Errors.UNKNOWN_MEMBER_ID, "The group has no topology; join again.")));
            return;
        }
        Update update = new Update(memberId, sender.replaced(), before, merged(before, heartbeat), topology,
                owned);
        if (hasRoom(groupId, group, update, step.newest()))
            accept(heartbeat, group, update, step);
        else
            heartbeat.refuse(GroupRefusal.overBudget());
    }

    private boolean hasRoom(String groupId, StoredStreamsGroup group, Update update, GroupsState newest) {
        if (update.after().equals(update.before()))
            return true;
        long topologyBytes = group.members().isEmpty()
                ? GroupSizes.of(update.topology()) - GroupSizes.of(group.topology()) : 0;
        return budgets.admitsMember(GroupSizes.of(groupId, update.memberId(), update.before()),
                GroupSizes.of(groupId, update.memberId(), update.after()) + topologyBytes,
                newest.exists(groupId));
    }

    private void accept(StreamsHeartbeat heartbeat, StoredStreamsGroup group, Update update,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = heartbeat.body().groupId();
        Planned planned = sessions.group(groupId).planned(update.topology(), metadata.get());
        String unknown = unknownTask(planned, update.owned());
        if (unknown != null) {
            heartbeat.refuse(GroupRefusal.invalid(unknown));
            return;
        }
        StreamsChange change = new StreamsChange(groupId, group);
        update(change, update, heartbeat, planned, step);
        sessions.respond(change, heartbeat, result(change.group(), heartbeat, planned, step.nowMs()),
                each -> each.tasks(update.memberId()), step);
    }

    /**
     * Returns the application that the group runs after this heartbeat: the one that it has, unless it has no members.
     */
    private static @Nullable StreamsTopology topology(StoredStreamsGroup group, StreamsHeartbeat heartbeat) {
        StreamsTopology known = group.topology();
        boolean isOpen = known == null || group.members().isEmpty();
        return isOpen && heartbeat.body().topology() != null
                ? ReceivedTopology.of(heartbeat.body().topology())
                : known;
    }

    private @Nullable GroupRefusal refusal(StoredStreamsGroup group, StreamsHeartbeat heartbeat,
            SenderIdentity sender, @Nullable StreamsMember before, @Nullable StreamsTopology topology) {
        if (group.epoch() == 0 && !heartbeat.isJoining())
            return new GroupRefusal(Errors.GROUP_ID_NOT_FOUND,
                    "Streams group " + heartbeat.body().groupId() + " not found.");
        if (sender.refusal() != null)
            return sender.refusal();
        if (before == null && group.members().size() >= configs.maxSize())
            return new GroupRefusal(Errors.GROUP_MAX_SIZE_REACHED,
                    "The streams group has reached its maximum capacity of " + configs.maxSize()
                            + " members.");
        StreamsTopology joining = heartbeat.body().topology() == null ? null
                : ReceivedTopology.of(heartbeat.body().topology());
        boolean isOther = joining != null && topology != null && joining.epoch() >= topology.epoch()
                && !joining.equals(topology);
        return isOther ? GroupRefusal.invalid("The members of the group run another topology."
                + " It can only change while the group has no members.") : null;
    }

    /** Returns why tasks that a member claims to have cannot be, in a sentence; null if they can. */
    private static @Nullable String unknownTask(Planned planned, @Nullable Tasks owned) {
        if (owned == null || owned.isEmpty() || !planned.plan().isReady())
            return null;
        Map<String, Integer> counts = new HashMap<>();
        for (Subtopology each : planned.plan().topology().subtopologies())
            counts.put(each.id(), planned.plan().tasks(each));
        for (TaskId each : owned.roles().keySet()) {
            int count = counts.getOrDefault(each.subtopologyId(), 0);
            if (each.partition() < 0 || each.partition() >= count)
                return "Task " + each + " does not exist; the subtopology has " + count + " tasks.";
        }
        return null;
    }

    /** Returns the member as its heartbeat describes it; what that leaves out is as before. */
    private static StreamsMember merged(@Nullable StreamsMember before, StreamsHeartbeat heartbeat) {
        var body = heartbeat.body();
        StreamsMember known = before != null ? before
                : new StreamsMember(null, null, "", "", body.rebalanceTimeoutMs(), 0, "", null,
                        new TreeMap<>());
        TreeMap<String, String> tags = new TreeMap<>(known.clientTags());
        if (body.clientTags() != null) {
            tags.clear();
            body.clientTags().forEach(each -> tags.put(each.key(), each.value()));
        }
        StreamsMember.Endpoint endpoint = body.userEndpoint() != null
                ? new StreamsMember.Endpoint(body.userEndpoint().host(), body.userEndpoint().port())
                : heartbeat.isJoining() ? null : known.endpoint();
        return new StreamsMember(body.instanceId() == null ? known.instanceId() : body.instanceId(),
                body.rackId() == null ? known.rackId() : body.rackId(), heartbeat.client().clientId(),
                heartbeat.client().host(),
                body.rebalanceTimeoutMs() == -1 ? known.rebalanceTimeoutMs() : body.rebalanceTimeoutMs(),
                body.topology() == null ? known.topologyEpoch() : body.topology().epoch(),
                body.processId() == null ? known.processId() : body.processId(), endpoint, tags);
    }

    private void update(StreamsChange change, Update update, StreamsHeartbeat heartbeat, Planned planned,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = change.groupId();
        String memberId = update.memberId();
        boolean isFirst = change.group().members().isEmpty();
        change.replaceClassicGroup(step.newest());
        if (update.replaced() != null)
            replace(change, update.replaced(), memberId, step);
        if (!update.after().equals(change.group().members().get(memberId)))
            change.add(new StreamsMemberChanged(groupId, memberId, update.after()));
        if (!update.topology().equals(change.group().topology()))
            change.add(new TopologyChanged(groupId, update.topology()));
        sessions.renew(groupId, memberId, step);
        LiveApplication live = sessions.group(groupId);
        live.reports().confirm(memberId, heartbeat.body().memberEpoch());
        if (update.owned() != null)
            live.reports().report(memberId, update.owned());
        live.report(heartbeat, change.group().tasks(memberId).assigned(),
                configs.acceptableRecoveryLag(groupId), step.nowMs());
        if (heartbeat.body().shutdownApplication())
            live.requestShutdown(memberId);
        if (isFirst)
            awaitMembers(groupId, live, step);
        rebalance.update(change, update.isRelevant() || rebalance.isWarm(change, memberId, live), planned,
                live,
                step);
        reconcile(change, update, live, step);
    }

    /** Lets a group without members wait for more than the first one. */
    private void awaitMembers(String groupId, LiveApplication live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        int delayMs = configs.initialRebalanceDelayMs(groupId);
        if (delayMs == 0)
            return;
        live.awaitMembers(step.nowMs() + delayMs);
        step.setTimer(new FirstMembersTimer(groupId), delayMs);
    }

    /** Gives a static member that has returned with another id what it had. */
    private void replace(StreamsChange change, String old, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Tasks target = change.group().target(old);
        MemberTasks had = change.group().tasks(old);
        StreamsMember member = Objects.requireNonNull(change.group().members().get(old));
        change.remove(old);
        sessions.end(change.groupId(), old, step);
        change.add(new StreamsMemberChanged(change.groupId(), memberId, member));
        change.add(new TargetTasksChanged(change.groupId(), memberId, target));
        change.add(new MemberTasksChanged(change.groupId(), memberId,
                new MemberTasks(0, 0, Phase.STABLE, had.assigned(), had.revoking(), had.activeSince())));
    }

    private void reconcile(StreamsChange change, Update update, LiveApplication live,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        String memberId = update.memberId();
        MemberTasks before = change.group().tasks(memberId);
        MemberTasks after = TaskReconciliation.next(change.group(), memberId, update.owned());
        if (!after.equals(before))
            change.add(new MemberTasksChanged(change.groupId(), memberId, after));
        if (!after.assigned().equals(before.assigned()))
            live.reports().expectReport(memberId);
        if (after.phase() == Phase.REVOKING && before.phase() != Phase.REVOKING)
            sessions.awaitRevocation(change.groupId(), memberId,
                    new Revoking(after.epoch(), update.after().rebalanceTimeoutMs()), step);
    }

    // ---- the response

    /** Tells the member what it has in the group as it is after the heartbeat, and why it perhaps has nothing. */
    private StreamsHeartbeat.Result result(StoredStreamsGroup group, StreamsHeartbeat heartbeat,
            Planned planned,
            long nowMs) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        MemberTasks tasks = group.tasks(memberId);
        LiveApplication live = sessions.group(groupId);
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberId(memberId).setMemberEpoch(tasks.epoch())
                .setHeartbeatIntervalMs(intervalMs(groupId, group, tasks, planned, live, nowMs))
                .setTaskOffsetIntervalMs(tasks.assigned().roles().containsValue(TaskRole.WARMUP)
                        ? WarmupProgress.REPORT_INTERVAL_MS : configs.taskOffsetIntervalMs(groupId))
                .setStatus(statuses(group, heartbeat, planned, live));
        if (heartbeat.client().version() >= FIRST_WITH_TAGS)
            response.setAcceptableRecoveryLag(configs.acceptableRecoveryLag(groupId));
        if (heartbeat.isComplete() || !live.reports().hasReported(memberId, tasks.assigned()))
            response.setActiveTasks(ids(tasks.assigned(), TaskRole.ACTIVE))
                    .setStandbyTasks(ids(tasks.assigned(), TaskRole.STANDBY))
                    .setWarmupTasks(ids(tasks.assigned(), TaskRole.WARMUP));
        LiveApplication.Endpoints endpoints = live.endpoints(group, planned.plan());
        response.setEndpointInformationEpoch(endpoints.epoch());
        if (endpoints.epoch() != heartbeat.body().endpointInformationEpoch())
            response.setPartitionsByUserEndpoint(endpoints.all());
        return new StreamsHeartbeat.Result(response, planned.plan().missing());
    }

    private static List<TaskIds> ids(Tasks tasks, TaskRole role) {
        List<TaskIds> ids = new ArrayList<>();
        tasks.bySubtopology(role).forEach((subtopologyId, partitions) -> ids
                .add(new TaskIds().setSubtopologyId(subtopologyId).setPartitions(partitions)));
        return ids;
    }

    private int intervalMs(String groupId, StoredStreamsGroup group, MemberTasks tasks, Planned planned,
            LiveApplication live, long nowMs) {
        long delayMs = live.awaitsMembersForMs(nowMs);
        if (delayMs > 0)
            return (int) Math.min(configs.common().heartbeatIntervalMs(groupId),
                    delayMs + GroupConfigs.WAITING_INTERVAL_MS);
        boolean isWaiting = tasks.phase() == Phase.WAITING || group.targetEpoch() < group.epoch()
                || !planned.plan().missing().isEmpty();
        return configs.common().heartbeatIntervalMs(groupId, isWaiting, sessions.count(groupId));
    }

    private List<Status> statuses(StoredStreamsGroup group, StreamsHeartbeat heartbeat, Planned planned,
            LiveApplication live) {
        List<Status> all = new ArrayList<>();
        StreamsMember member = Objects.requireNonNull(group.members().get(heartbeat.body().memberId()));
        int epoch = planned.plan().topology().epoch();
        if (member.topologyEpoch() < epoch)
            all.add(status(StreamsGroupHeartbeatResponse.Status.STALE_TOPOLOGY,
                    "The member runs epoch " + member.topologyEpoch() + " of the topology, the group epoch "
                            + epoch + "."));
        if (group.targetEpoch() < group.epoch())
            all.add(status(StreamsGroupHeartbeatResponse.Status.ASSIGNMENT_DELAYED,
                    "The assignment is delayed while the group waits for further changes."));
        if (planned.plan().problem() != null)
            all.add(status(planned.plan().problem().status(), planned.plan().problem().detail()));
        if (live.shutdownRequester() != null)
            all.add(status(StreamsGroupHeartbeatResponse.Status.SHUTDOWN_APPLICATION,
                    "Member " + live.shutdownRequester() + " has requested a shutdown of the application."));
        List<String> missing = configs.rackTags(heartbeat.body().groupId()).stream()
                .filter(each -> !member.clientTags().containsKey(each)).toList();
        if (heartbeat.client().version() >= FIRST_WITH_TAGS && !missing.isEmpty())
            all.add(status(StreamsGroupHeartbeatResponse.Status.MISSING_CLIENT_TAGS,
                    "Standby tasks are distributed by client tags that the member does not have: "
                            + String.join(", ", missing) + "."));
        return all;
    }

    private static Status status(StreamsGroupHeartbeatResponse.Status status, String detail) {
        return new Status().setStatusCode(status.code()).setStatusDetail(GroupRefusal.abbreviate(detail));
    }
}
