package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.session.MemberSessions.Revoking;
import io.tidemark.broker.group.state.ConsumerMember;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sessions of members, and what is known of groups that have some. */
final class ConsumerSessions extends MemberSessions<StoredConsumerGroup> {
    private final ClassicGroups classic;
    private final Map<String, LiveGroup> groups = new HashMap<>();

    ConsumerSessions(GroupConfigs configs, ClassicGroups classic) {
        super(GroupKind.CONSUMER, GroupsState::consumerGroup, configs, classic.history());
        this.classic = classic;
    }

    /** The group with its sessions; null if it has none. */
    @Nullable
    LiveGroup group(String groupId) {
        return groups.get(groupId);
    }

    /** Renews a member's session. */
    LiveGroup renew(String groupId, String memberId, ConsumerMember member,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        if (member.classic() == null)
            renew(groupId, memberId, step);
        else
            extend(groupId, memberId, member.classic().sessionTimeoutMs(), step);
        return groups.computeIfAbsent(groupId, _ -> new LiveGroup());
    }

    @Override
    protected void resume(String groupId, StoredConsumerGroup group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        renew(groupId, memberId, Objects.requireNonNull(group.members().get(memberId)), step);
    }

    @Override
    protected @Nullable Revoking revoking(StoredConsumerGroup group, String memberId) {
        MemberAssignment assigned = group.assignment(memberId);
        return assigned.phase() != Phase.REVOKING ? null : new Revoking(assigned.epoch(),
                Objects.requireNonNull(group.members().get(memberId)).rebalanceTimeoutMs());
    }

    @Override
    public void end(String groupId, String memberId, CoordinatorStep<?, ?> step) {
        LiveGroup group = groups.get(groupId);
        if (group == null)
            return;
        group.forget(memberId);
        super.end(groupId, memberId, step);
        if (count(groupId) == 0)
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

    /** Also forgets what was computed, and a classic group that this one was to become. */
    @Override
    protected void restore(String groupId, StoredConsumerGroup group,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        classic.release(groupId, step);
        LiveGroup live = groups.get(groupId);
        if (live != null)
            live.forget();
        super.restore(groupId, group, step);
    }
}
