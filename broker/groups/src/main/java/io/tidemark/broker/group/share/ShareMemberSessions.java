package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.AppendCallback;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.member.SessionDeadlines;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredShareGroup;
import org.apache.kafka.common.protocol.Errors;

/** The sessions of members: one that sends no heartbeat for its session timeout is removed. */
final class ShareMemberSessions {
    private final GroupConfigs configs;
    private final SessionDeadlines deadlines = new SessionDeadlines(ShareTimer.Session::new);

    ShareMemberSessions(GroupConfigs configs) {
        this.configs = configs;
    }

    boolean areIn(String groupId) {
        return deadlines.count(groupId) > 0;
    }

    void renew(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        deadlines.renew(groupId, memberId, configs.sessionTimeoutMs(groupId), step);
    }

    void end(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        deadlines.end(groupId, memberId, step);
    }

    boolean hasExpired(ShareTimer.Session timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        return deadlines.hasExpired(timer.groupId(), timer.memberId(), step);
    }

    /**
     * Appends a change of a group. If that fails, members that were to be removed may still be in the group, and get
     * sessions again; and those that were to be added may not.
     *
     * @param then called with the result
     */
    void append(ShareGroupChange change, CoordinatorStep<GroupsState, GroupRecord> step,
            AppendCallback<GroupsState, GroupRecord> then) {
        String groupId = change.groupId();
        step.appendInParts(change.records(), (error, later) -> {
            if (error != Errors.NONE)
                restore(groupId, later);
            then.onCompletion(error, later);
        });
    }

    /** Begins the sessions of all members that have none. */
    void restore(String groupId, CoordinatorStep<GroupsState, GroupRecord> step) {
        StoredShareGroup group = step.newest().shareGroup(groupId);
        if (group != null)
            group.members().keySet().stream().filter(each -> !deadlines.has(groupId, each))
                    .forEach(each -> renew(groupId, each, step));
    }
}
