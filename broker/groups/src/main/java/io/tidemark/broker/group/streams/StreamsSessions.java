package io.tidemark.broker.group.streams;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.RebalanceHistory;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.session.MemberSessions.Revoking;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.MemberAssignment.Phase;
import io.tidemark.broker.group.state.MemberTasks;
import io.tidemark.broker.group.state.StoredStreamsGroup;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sessions of members, and what is known of groups that have some. */
final class StreamsSessions extends MemberSessions<StoredStreamsGroup> {
    private final Map<String, LiveApplication> groups = new HashMap<>();

    StreamsSessions(StreamsConfigs configs, RebalanceHistory history) {
        super(GroupKind.STREAMS, GroupsState::streamsGroup, configs.common(), history);
    }

    /** What is known of a group. It is forgotten when the group has no sessions. */
    LiveApplication group(String groupId) {
        return groups.computeIfAbsent(groupId, _ -> new LiveApplication());
    }

    @Override
    protected @Nullable Revoking revoking(StoredStreamsGroup group, String memberId) {
        MemberTasks assigned = group.tasks(memberId);
        return assigned.phase() != Phase.REVOKING ? null : new Revoking(assigned.epoch(),
                Objects.requireNonNull(group.members().get(memberId)).rebalanceTimeoutMs());
    }

    @Override
    public void end(String groupId, String memberId, CoordinatorStep<?, ?> step) {
        super.end(groupId, memberId, step);
        if (count(groupId) == 0)
            groups.remove(groupId);
        else
            group(groupId).remove(memberId);
    }
}
