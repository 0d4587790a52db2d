package io.tidemark.broker.group.session;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.classic.RebalanceHistory;
import io.tidemark.broker.group.member.MemberRequest;
import io.tidemark.broker.group.session.MemberTimer.Revocation;
import io.tidemark.broker.group.session.MemberTimer.Session;
import io.tidemark.broker.group.state.AssignedGroup;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PreparedChange;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of the members of one kind of group. A heartbeat only notes the time, which is cheap; the timer finds the
 * member alive, and is then set again.
 *
 * @param <G> a group as it is stored
 */
public class MemberSessions<G extends AssignedGroup> {
    /** A member has to give up a part of its assignment of an epoch, within the time that it has itself allowed. */
    public record Revoking(int epoch, int timeoutMs) {}

    private final GroupKind kind;
    private final BiFunction<GroupsState, String, @Nullable G> stored;
    private final GroupConfigs configs;
    private final RebalanceHistory history;
    private final Map<String, Map<String, Long>> untilMs = new HashMap<>();

    /** @param stored finds a group of this kind by its id */
    public MemberSessions(GroupKind kind, BiFunction<GroupsState, String, @Nullable G> stored,
            GroupConfigs configs, RebalanceHistory history) {
        this.history = history;
        this.kind = kind;
        this.stored = stored;
        this.configs = configs;
    }

    /** Begins the session of a stored member. */
    protected void resume(String groupId, G group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        renew(groupId, memberId, step);
    }

    /** Returns what a member has to give up; null if nothing. */
    protected @Nullable Revoking revoking(G group, String memberId) {
        return null;
    }

    /** Begins the sessions of all members, when a coordinator starts. */
    public final void begin(CoordinatorStep<GroupsState, GroupRecord> step) {
        for (String groupId : step.newest().groupIds()) {
            G group = stored.apply(step.newest(), groupId);
            if (group == null)
                continue;
            for (String memberId : group.members().keySet()) {
                resume(groupId, group, memberId, step);
                Revoking revoking = revoking(group, memberId);
                if (revoking != null)
                    awaitRevocation(groupId, memberId, revoking, step);
            }
        }
    }

    /** Returns the number of members of a group that have sessions. */
    public final int count(String groupId) {
        return untilMs.getOrDefault(groupId, Map.of()).size();
    }

    /** Begins or renews a member's session, with the timeout of its group. */
    public final void renew(String groupId, String memberId, CoordinatorStep<?, ?> step) {
        extend(groupId, memberId, configs.sessionTimeoutMs(groupId), step);
    }

    protected final void extend(String groupId, String memberId, int timeoutMs, CoordinatorStep<?, ?> step) {
        Long before = untilMs.computeIfAbsent(groupId, _ -> new HashMap<>()).put(memberId,
                step.nowMs() + timeoutMs);
        if (before == null)
            step.setTimer(new Session(kind, groupId, memberId), timeoutMs);
    }

    /** Ends a member's session, if it has one. */
    public void end(String groupId, String memberId, CoordinatorStep<?, ?> step) {
        Map<String, Long> group = untilMs.get(groupId);
        if (group == null || group.remove(memberId) == null)
            return;
        step.cancelTimer(new Session(kind, groupId, memberId));
        if (group.isEmpty())
            untilMs.remove(groupId);
    }

    /** Starts the time in which a member has to give up a part of its assignment. */
    public final void awaitRevocation(String groupId, String memberId, Revoking revoking,
            CoordinatorStep<?, ?> step) {
        step.setTimer(new Revocation(kind, groupId, memberId, revoking.epoch()), revoking.timeoutMs());
    }

    /**
     * Appends a change of a group, and restores the sessions if that fails.
     *
     * @param then called with the result
     */
    public final void append(PreparedChange<G, ?> change, CoordinatorStep<GroupsState, GroupRecord> step,
            AppendCallback<GroupsState, GroupRecord> then) {
        append(change, "a member left", step, then);
    }

    /** The same with the reason for a member's removal, if the change has one. */
    final void append(PreparedChange<G, ?> change, String departure,
            CoordinatorStep<GroupsState, GroupRecord> step, AppendCallback<GroupsState, GroupRecord> then) {
        String groupId = change.groupId();
        G before = stored.apply(step.newest(), groupId);
        if (change.group().epoch() > (before == null ? 0 : before.epoch()))
            history.add(groupId,
                    RebalanceCause.of(before == null ? Map.of() : before.members(), change, departure),
                    step.wallMs());
        step.appendInParts(change.records(), (error, later) -> {
            G group = stored.apply(later.newest(), groupId);
            if (error != Errors.NONE && group != null)
                restore(groupId, group, later);
            then.onCompletion(error, later);
        });
    }

    /** After a failed change, members that were to be removed may still be in the group, and get sessions again. */
    protected void restore(String groupId, G group, CoordinatorStep<GroupsState, GroupRecord> step) {
        for (String memberId : group.members().keySet()) {
            if (!untilMs.getOrDefault(groupId, Map.of()).containsKey(memberId))
                resume(groupId, group, memberId, step);
        }
    }

    final GroupKind kind() {
        return kind;
    }

    /** Returns the newest state of a group; null unless it has this member. */
    final @Nullable G groupWith(String groupId, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        G group = stored.apply(step.newest(), groupId);
        return group != null && group.members().containsKey(memberId) ? group : null;
    }

    /** Returns whether a session has expired when its timer runs; otherwise sets the timer again. */
    final boolean hasExpired(Session timer, CoordinatorStep<?, ?> step) {
        Long deadlineMs = untilMs.getOrDefault(timer.groupId(), Map.of()).get(timer.memberId());
        if (deadlineMs == null)
            return false;
        if (deadlineMs <= step.nowMs())
            return true;
        step.setTimer(timer, deadlineMs - step.nowMs());
        return false;
    }

    /**
     * Responds to a heartbeat once its change is committed. Without a change, the response may only report what is
     * committed already.
     *
     * @param assignment finds the member's assignment in its group
     */
    public final <T> void respond(PreparedChange<G, ?> change, MemberRequest<T> request, T response,
            Function<G, ?> assignment, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!change.records().isEmpty()) {
            append(change, step, request.respondingWith(response));
            return;
        }
        G committed = stored.apply(step.committed(), change.groupId());
        request.respond(response,
                committed != null && assignment.apply(committed).equals(assignment.apply(change.group())));
    }
}
