package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.budget.GroupBudgets;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupMembers;
import io.tidemark.broker.group.state.GroupMembers.Committer;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredGroup;
import io.tidemark.common.budget.MemoryAccount;
import io.tidemark.common.port.Randomness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The classic groups of one partition of {@code __consumer_offsets}. Called on the partition's shard, during steps.
 * Each request gets one response: at once, when a rebalance completes, or in {@link #end}.
 */
public final class ClassicGroups implements GroupMembers {
    private final GroupSettings settings;
    /** Groups with members, and those whose last member has just left. */
    private final Map<String, ClassicGroup> groups = new HashMap<>();
    /** What is not in the log: member ids, and members that wait for their first assignment. */
    private final MemoryAccount unstored;
    private final PendingMembers pending;
    private final EmptyGroups empty = new EmptyGroups(groups);
    private final Descriptions descriptions = new Descriptions(groups);
    private final Rebalances rebalances;
    private final RebalanceHistory history = new RebalanceHistory();
    private final JoinGroups joins;
    private final SyncGroups syncs;
    private final LeaveGroups leaveGroups;

    /** @param randomness generates member ids */
    public ClassicGroups(GroupSettings settings, Randomness randomness, GroupBudgets budgets) {
        this.settings = settings;
        this.unstored = new MemoryAccount(budgets.groups());
        this.pending = new PendingMembers(unstored);
        this.rebalances = new Rebalances(settings, pending, empty, history);
        this.joins = new JoinGroups(settings, randomness, groups, pending, rebalances, budgets, unstored);
        this.syncs = new SyncGroups(rebalances);
        this.leaveGroups = new LeaveGroups(pending, rebalances);
    }

    /** Returns the history that the groups of all protocols share, since a group can change its protocol. */
    public RebalanceHistory history() {
        return history;
    }

    /** Restores the stored groups. The sessions of their members begin now. */
    public void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        for (String id : step.newest().groupIds()) {
            StoredGroup stored = step.newest().group(id);
            if (stored == null || stored.members().isEmpty())
                continue;
            ClassicGroup group = ClassicGroup.restored(id, stored, unstored, step);
            groups.put(id, group);
            if (group.members().size() > settings.maxSize())
                rebalances.prepare(group, new RebalanceReason("it exceeds the maximum group size"),
                        step);
        }
    }

    // ---- groups that change between the protocols

    /** Whether a group has members with this protocol. */
    @Override
    public boolean hasMembers(String groupId) {
        ClassicGroup group = groups.get(groupId);
        return group != null && !group.members().isEmpty();
    }

    public GroupSettings settings() {
        return settings;
    }

    /** Returns a group with members as it is now. */
    public ConvertedGroup snapshot(String groupId, long wallMs) {
        ClassicGroup group = Objects.requireNonNull(groups.get(groupId));
        Map<String, Protocols> protocols = new HashMap<>();
        group.members().all().forEach(each -> protocols.put(each.id(), each.metadata().protocols()));
        return new ConvertedGroup(group.toStored(Member::assignment, wallMs), protocols,
                group.state() instanceof ClassicGroupState.Stable);
    }

    /** Takes over a consumer group whose members all use this protocol. They join again unless it is stable. */
    public void adopt(String groupId, ConvertedGroup converted,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = ClassicGroup.restored(groupId, converted.stored(), unstored, step);
        for (Member member : group.members().all())
            group.members().update(member, member.metadata().with(converted.protocols(member.id())));
        groups.put(groupId, group);
        if (!converted.isStable())
            rebalances.prepare(group, new RebalanceReason("it was converted to the classic protocol"), step);
    }

    /** Returns the JoinGroup response for a static member that keeps its assignment in a group just adopted. */
    public JoinGroupResponseData keptAssignment(String groupId, String memberId, JoinReply reply) {
        ClassicGroup group = Objects.requireNonNull(groups.get(groupId));
        return StaticMembers.response(group, group.members().get(memberId), reply, "");
    }

    /** Gives a group up that has another protocol now. Its members have to join again. */
    public void release(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = groups.remove(groupId);
        if (group == null)
            return;
        group.members().release();
        for (Member member : group.members().all()) {
            group.endSession(member, step);
            member.failPending(Errors.REBALANCE_IN_PROGRESS, member.id());
        }
    }

    /** Handles a timer of a classic group; returns false for any other timer. */
    public boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!(name instanceof GroupTimer timer))
            return false;
        ClassicGroup group = groups.get(timer.groupId());
        if (timer instanceof GroupTimer.Pending expired)
            leaveGroups.onPending(group, expired, step);
        else if (group != null)
            onTimer(group, timer, step);
        return true;
    }

    private void onTimer(ClassicGroup group, GroupTimer name,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        switch (name) {
            case GroupTimer.Pending timer -> leaveGroups.onPending(group, timer, step);
            case GroupTimer.Session timer -> leaveGroups.onSession(group, timer, step);
            case GroupTimer.JoinDeadline timer ->
                rebalances.onJoinDeadline(group, timer.generation(), step);
            case GroupTimer.SyncDeadline timer ->
                rebalances.onSyncDeadline(group, timer.generation(), step);
            case GroupTimer.StoreAgain timer ->
                empty.onStoreAgain(group, timer.generation(), step);
        }
    }

    /** Fails all pending requests. */
    public void end(Errors why) {
        unstored.close();
        for (ClassicGroup group : groups.values())
            for (Member member : group.members().all())
                member.failPending(why, member.id());
    }

    public void join(GroupClient client, JoinGroupRequestData request, Consumer<JoinGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        JoinReply response = new JoinReply(client.version(), reply);
        if (step.newest().kind(request.groupId()) == GroupKind.SHARE)
            response.refuse(Errors.INCONSISTENT_GROUP_PROTOCOL, "");
        else
            joins.join(client, request, response, step);
    }

    /** The caller has checked that a request from version 5 on names the protocol and its type. */
    public void sync(SyncGroupRequestData request, Consumer<SyncGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        syncs.sync(groups.get(request.groupId()), request, reply, step);
    }

    public HeartbeatResponseData heartbeat(HeartbeatRequestData request,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        Errors error = request.groupId().isEmpty()
                ? Errors.INVALID_GROUP_ID
                : checkMember(groups.get(request.groupId()),
                        new Committer(request.memberId(), request.groupInstanceId(), request.generationId()),
                        step);
        return new HeartbeatResponseData().setErrorCode(error.code());
    }

    /** Checks the member and its generation; if they are valid, renews its session. */
    private static Errors checkMember(@Nullable ClassicGroup group, Committer member,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (group == null)
            return Errors.UNKNOWN_MEMBER_ID;
        Errors error = group.members().check(member.memberId(), member.instanceId());
        if (error != Errors.NONE)
            return error;
        if (member.generation() != group.generation())
            return Errors.ILLEGAL_GENERATION;
        group.members().get(member.memberId()).renewSession(step.nowMs());
        return switch (group.state()) {
            case ClassicGroupState.Empty _ -> Errors.UNKNOWN_MEMBER_ID;
            case ClassicGroupState.Joining _ -> Errors.REBALANCE_IN_PROGRESS;
            case ClassicGroupState.Joined _ -> Errors.NONE;
        };
    }

    /** Responds at once, without waiting for the log: a member whose departure is lost would time out as well. */
    public void leave(LeaveGroupRequestData request, short version, Consumer<LeaveGroupResponseData> reply,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        reply.accept(leaveGroups.leave(groups.get(request.groupId()), request, version, step));
    }

    public DescribedGroup describe(String groupId, short version,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        return descriptions.describe(groupId, version, step);
    }

    /** Lists all groups, including those that only have offsets; the result may be called on any thread. */
    public Supplier<List<ListedGroup>> list(CoordinatorStep<GroupsState, GroupRecord> step) {
        return descriptions.list(step);
    }

    /**
     * See {@link GroupMembers}. Returns GROUP_ID_NOT_FOUND when a generation is given and the group does not exist.
     */
    @Override
    public Errors mayCommit(String groupId, Committer committer,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        ClassicGroup group = groups.get(groupId);
        boolean isMember = committer.generation() >= 0 || !committer.memberId().isEmpty()
                || committer.instanceId() != null;
        if (group == null || group.members().isEmpty()) {
            if (committer.generation() < 0)
                return Errors.NONE;
            return group == null && !step.newest().exists(groupId)
                    ? Errors.GROUP_ID_NOT_FOUND
                    : Errors.UNKNOWN_MEMBER_ID;
        }
        if (!isMember)
            return Errors.UNKNOWN_MEMBER_ID;
        Errors error = checkMember(group, committer, step);
        // During a rebalance, members may still commit what they have read until then.
        if (error == Errors.REBALANCE_IN_PROGRESS)
            return Errors.NONE;
        return error == Errors.NONE && group.state() instanceof ClassicGroupState.CompletingRebalance
                ? Errors.REBALANCE_IN_PROGRESS
                : error;
    }

    @Override
    public boolean isInUse(String groupId) {
        return hasMembers(groupId) || pending.areIn(groupId);
    }

    @Override
    public boolean isSubscribed(String groupId, String topic) {
        ClassicGroup group = groups.get(groupId);
        return group != null && group.isSubscribed(topic);
    }

    @Override
    public OptionalLong emptySinceMs(String groupId, GroupsState state) {
        StoredGroup stored = state.group(groupId);
        if (stored == null || !stored.members().isEmpty() || stored.protocolType().isEmpty()
                || isInUse(groupId))
            return OptionalLong.empty();
        return stored.stateTimestampMs() < 0 ? OptionalLong.empty()
                : OptionalLong.of(stored.stateTimestampMs());
    }

    @Override
    public void removeGroup(String groupId) {
        ClassicGroup group = groups.get(groupId);
        if (group != null && group.members().isEmpty())
            groups.remove(groupId);
    }
}
