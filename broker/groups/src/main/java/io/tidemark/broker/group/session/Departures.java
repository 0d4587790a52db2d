package io.tidemark.broker.group.session;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.RebalanceReason;
import io.tidemark.broker.group.session.MemberSessions.Revoking;
import io.tidemark.broker.group.session.MemberTimer.Revocation;
import io.tidemark.broker.group.session.MemberTimer.Session;
import io.tidemark.broker.group.state.AssignedGroup;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.PreparedChange;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the members of one kind of group whose sessions expire, or that do not give up their assignments in time.
 *
 * @param <G> a group as it is stored
 */
public abstract class Departures<G extends AssignedGroup> {
    /** The pause before a failed append is repeated. */
    private static final int RETRY_MS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(Departures.class);

    private final MemberSessions<G> sessions;

    protected Departures(MemberSessions<G> sessions) {
        this.sessions = sessions;
    }

    /** Ends a member's session, and returns the change that removes it and reassigns what it had. */
    protected abstract PreparedChange<G, ?> removal(String groupId, G group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step);

    /** Handles a timer of a member of this kind of group; returns false for any other timer. */
    public final boolean onTimer(Object name, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!(name instanceof MemberTimer timer) || timer.kind() != sessions.kind())
            return false;
        switch (timer) {
            case Session session -> onSession(session, step);
            case Revocation revocation -> onRevocation(revocation, step);
        }
        return true;
    }

    private void onSession(Session timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (sessions.hasExpired(timer, step))
            expel(timer.groupId(), timer.memberId(), "a member's session timed out", step, (_, _) -> {});
    }

    private void onRevocation(Revocation timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        G group = sessions.groupWith(timer.groupId(), timer.memberId(), step);
        Revoking revoking = group == null ? null : sessions.revoking(group, timer.memberId());
        if (revoking == null || revoking.epoch() != timer.epoch())
            return;
        String assignment = timer.kind() == GroupKind.STREAMS ? "tasks" : "partitions";
        expel(timer.groupId(), timer.memberId(), "a member did not revoke its " + assignment + " in time",
                step,
                (error, later) -> {
                    if (error != Errors.NONE)
                        later.setTimer(timer, RETRY_MS);
                });
    }

    /** Removes a member that has not asked to leave. */
    protected final void expel(String groupId, String memberId, String why,
            CoordinatorStep<GroupsState, GroupRecord> step,
            AppendCallback<GroupsState, GroupRecord> then) {
        G group = sessions.groupWith(groupId, memberId, step);
        if (group == null) {
            sessions.end(groupId, memberId, step);
            return;
        }
        LOG.info("Group {}: {}", new RebalanceReason(groupId), new RebalanceReason(why, memberId, null));
        sessions.append(removal(groupId, group, memberId, step), why, step, then);
    }
}
