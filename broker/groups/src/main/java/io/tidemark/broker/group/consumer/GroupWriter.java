package io.tidemark.broker.group.consumer;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.ClassicGroups;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import org.apache.kafka.common.protocol.Errors;

/** Appends changes of groups, and makes good what is only in memory if that fails. */
final class GroupWriter {
    private final ClassicGroups classic;
    private final MemberSessions sessions;

    GroupWriter(ClassicGroups classic, MemberSessions sessions) {
        this.classic = classic;
        this.sessions = sessions;
    }

    /**
     * Appends a change of a group. If that fails, members that were to be removed may still be in the group, and get
     * sessions again; and a group that was to become a classic one is not.
     *
     * @param then called with the result
     */
    void append(GroupChange change, CoordinatorStep<GroupsState, GroupRecord> step,
            AppendCallback<GroupsState, GroupRecord> then) {
        String groupId = change.groupId();
        step.appendInParts(change.records(), (error, later) -> {
            StoredConsumerGroup group = later.newest().consumerGroup(groupId);
            if (error != Errors.NONE && group != null) {
                classic.release(groupId, later);
                sessions.restore(groupId, group, later);
            }
            then.onCompletion(error, later);
        });
    }
}
