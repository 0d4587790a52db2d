package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.member.SessionDeadlines;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sessions of members: one that sends no heartbeat for its session timeout is removed. */
final class MemberSessions {
    private final GroupConfigs configs;
    private final SessionDeadlines deadlines = new SessionDeadlines(ConsumerTimer.Session::new);
    private final Map<String, LiveGroup> groups = new HashMap<>();

    MemberSessions(GroupConfigs configs) {
        this.configs = configs;
    }

    /** The group with its sessions; null if it has none. */
    @Nullable
    LiveGroup group(String groupId) {
        return groups.get(groupId);
    }

    /** The number of members with sessions. */
    int count(String groupId) {
        return deadlines.count(groupId);
    }

    /** Renews a member's session. */
    LiveGroup renew(String groupId, String memberId, ConsumerMember member,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        deadlines.renew(groupId, memberId, member.classic() == null ? configs.sessionTimeoutMs(groupId)
                : member.classic().sessionTimeoutMs(), step);
        return groups.computeIfAbsent(groupId, _ -> new LiveGroup());
    }

    void end(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        LiveGroup group = groups.get(groupId);
        if (group == null)
            return;
        group.forget(memberId);
        deadlines.end(groupId, memberId, step);
        if (deadlines.count(groupId) == 0)
            groups.remove(groupId);
    }

    /** Gives a classic member with a session its rebalance timeout for its next step, unless that time runs already. */
    void beginDeadline(String groupId, String memberId, ConsumerMember member,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (Objects.requireNonNull(groups.get(groupId)).beginRejoin(memberId))
            step.setTimer(new ConsumerTimer.Rejoin(groupId, memberId), member.rebalanceTimeoutMs());
    }

    /** Called when a classic member with a session has joined or synced. */
    void endDeadline(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (Objects.requireNonNull(groups.get(groupId)).endRejoin(memberId))
            step.cancelTimer(new ConsumerTimer.Rejoin(groupId, memberId));
    }

    /** Gives sessions to all members of a group that have none, after a change of the group has failed. */
    void restore(String groupId, StoredConsumerGroup group, CoordinatorStep<GroupsState, GroupRecord> step) {
        LiveGroup live = groups.get(groupId);
        if (live != null)
            live.forget();
        group.members().forEach((memberId, member) -> {
            if (!deadlines.has(groupId, memberId))
                renew(groupId, memberId, member, step);
        });
    }

    /** Returns whether a session has expired when its timer runs; otherwise sets the timer again. */
    boolean hasExpired(ConsumerTimer.Session session, CoordinatorStep<GroupsState, GroupRecord> step) {
        return deadlines.hasExpired(session.groupId(), session.memberId(), step);
    }
}
