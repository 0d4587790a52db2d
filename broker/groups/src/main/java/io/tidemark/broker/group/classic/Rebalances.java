package io.tidemark.broker.group.classic;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupSettings;
import io.tidemark.broker.group.state.GroupsState;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves groups from one generation to the next: which members must join again, how long to wait, whom to remove. */
final class Rebalances {
    private static final Logger LOG = LoggerFactory.getLogger(Rebalances.class);

    private final GroupSettings settings;
    private final PendingMembers pending;
    private final EmptyGroups empty;
    private final RebalanceHistory history;

    Rebalances(GroupSettings settings, PendingMembers pending, EmptyGroups empty, RebalanceHistory history) {
        this.history = history;
        this.settings = settings;
        this.pending = pending;
        this.empty = empty;
    }

    /** Called when a member waits for the next generation. */
    void join(ClassicGroup group, Member member, RebalanceReason why,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        switch (group.state()) {
            case ClassicGroupState.Empty _ -> beginInitialDelay(group, why, step);
            case ClassicGroupState.Forming forming -> group.transitionTo(forming.grown());
            case ClassicGroupState.PreparingRebalance preparing -> {
                preparing.missing().remove(member.id());
                completeIfAllHaveJoined(group, step);
            }
            case ClassicGroupState.Joined _ -> prepare(group, why, step);
        }
    }

    /**
     * Removes a member; the others rebalance.
     *
     * @param pendingError the error for its pending requests
     */
    void remove(ClassicGroup group, Member member, Errors pendingError, RebalanceReason why,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        drop(group, member, pendingError, step);
        if (group.members().isEmpty()) {
            history.add(group.id(), why, step.wallMs());
            end(group, step);
            return;
        }
        switch (group.state()) {
            case ClassicGroupState.Empty _ ->
                throw new IllegalStateException(group.id() + " is empty and has members");
            case ClassicGroupState.Joining _ -> completeIfAllHaveJoined(group, step);
            case ClassicGroupState.Joined _ -> prepare(group, why, step);
        }
    }

    private static void drop(ClassicGroup group, Member member, Errors pendingError,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        group.members().remove(member);
        group.state().removeMissing(member.id());
        group.endSession(member, step);
        member.failPending(pendingError, "");
    }

    private void beginInitialDelay(ClassicGroup group, RebalanceReason why,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        history.add(group.id(), why, step.wallMs());
        group.transitionTo(new ClassicGroupState.Forming(step.nowMs(), false));
        step.setTimer(joinDeadline(group), settings.initialRebalanceDelayMs());
    }

    /** Begins a rebalance: all members that do not wait for the next generation already must join again. */
    void prepare(ClassicGroup group, RebalanceReason why, CoordinatorStep<GroupsState, GroupRecord> step) {
        history.add(group.id(), why, step.wallMs());
        LOG.info("Rebalancing group {} from generation {}: {}", new RebalanceReason(group.id()),
                group.generation(),
                why);
        step.cancelTimer(syncDeadline(group));
        Set<String> missing = new HashSet<>();
        for (Member member : group.members().all()) {
            member.refuseSync(Errors.REBALANCE_IN_PROGRESS, step.nowMs());
            if (!member.awaitsJoin())
                missing.add(member.id());
        }
        group.transitionTo(new ClassicGroupState.PreparingRebalance(missing));
        step.setTimer(joinDeadline(group), group.members().rebalanceTimeoutMs());
        completeIfAllHaveJoined(group, step);
    }

    /** Called when a member or a pending member is no longer expected. */
    void completeIfAllHaveJoined(ClassicGroup group, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (group.state() instanceof ClassicGroupState.PreparingRebalance preparing
                && preparing.missing().isEmpty()
                && !pending.areIn(group.id()))
            complete(group, step);
    }

    void onJoinDeadline(ClassicGroup group, int generation, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (generation != group.generation())
            return;
        switch (group.state()) {
            case ClassicGroupState.Forming forming -> completeUnlessGrown(group, forming, step);
            case ClassicGroupState.PreparingRebalance preparing -> {
                removeLate(group, preparing.missing(), false, step);
                complete(group, step);
            }
            case ClassicGroupState.Empty _ -> {
                // An outdated timer: all members have left.
            }
            case ClassicGroupState.Joined _ -> {
                // An outdated timer: all members have joined.
            }
        }
    }

    /** Each new member extends the delay, up to the rebalance timeout. */
    private void completeUnlessGrown(ClassicGroup group, ClassicGroupState.Forming forming,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        long leftMs = forming.sinceMs() + group.members().rebalanceTimeoutMs() - step.nowMs();
        if (forming.hasGrown() && leftMs > 0) {
            group.transitionTo(forming.seen());
            step.setTimer(joinDeadline(group), Math.min(settings.initialRebalanceDelayMs(), leftMs));
        } else {
            complete(group, step);
        }
    }

    private void complete(ClassicGroup group, CoordinatorStep<GroupsState, GroupRecord> step) {
        step.cancelTimer(joinDeadline(group));
        if (group.members().isEmpty())
            end(group, step);
        else if (group.members().electJoinedLeader())
            begin(group, step);
        else
            // Only static members are left, and none has joined again. They stay until their sessions expire.
            step.setTimer(joinDeadline(group), group.members().rebalanceTimeoutMs());
    }

    private void begin(ClassicGroup group, CoordinatorStep<GroupsState, GroupRecord> step) {
        group.beginGeneration();
        step.setTimer(syncDeadline(group), group.members().rebalanceTimeoutMs());
        for (Member member : group.members().all())
            if (member.awaitsJoin()) {
                group.beginSession(member, step);
                member.answerJoin(group.joinResponse(member));
            }
    }

    private void end(ClassicGroup group, CoordinatorStep<GroupsState, GroupRecord> step) {
        step.cancelTimer(joinDeadline(group));
        step.cancelTimer(syncDeadline(group));
        group.endGenerations();
        empty.store(group, step);
    }

    /** Removes members that joined but never sent SyncGroup: their partitions would not be read. */
    void onSyncDeadline(ClassicGroup group, int generation, CoordinatorStep<GroupsState, GroupRecord> step) {
        boolean isLate = generation != group.generation();
        if (isLate || !(group.state() instanceof ClassicGroupState.Joined joined)
                || joined.missing().isEmpty())
            return;
        removeLate(group, joined.missing(), true, step);
        if (group.members().isEmpty())
            end(group, step);
        else
            prepare(group, new RebalanceReason("members did not sync in time"), step);
    }

    /**
     * Removes members that are late. Static members that have not joined again may stay until their sessions expire.
     */
    private static void removeLate(ClassicGroup group, Set<String> missing, boolean evenStatic,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        for (String memberId : List.copyOf(missing)) {
            Member member = group.members().get(memberId);
            if (evenStatic || !member.isStatic())
                drop(group, member, Errors.UNKNOWN_MEMBER_ID, step);
        }
    }

    private static GroupTimer joinDeadline(ClassicGroup group) {
        return new GroupTimer.JoinDeadline(group.id(), group.generation());
    }

    private static GroupTimer syncDeadline(ClassicGroup group) {
        return new GroupTimer.SyncDeadline(group.id(), group.generation());
    }
}
