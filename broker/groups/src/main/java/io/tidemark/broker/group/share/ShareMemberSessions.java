package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.config.GroupConfigs;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.state.GroupKind;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredShareGroup;

/** The sessions of members: one that sends no heartbeat for its session timeout is removed. */
final class ShareMemberSessions extends MemberSessions<StoredShareGroup> {
    private final GroupConfigs configs;

    ShareMemberSessions(GroupConfigs configs) {
        super(GroupKind.SHARE, GroupsState::shareGroup, StoredShareGroup::members);
        this.configs = configs;
    }

    boolean areIn(String groupId) {
        return count(groupId) > 0;
    }

    void renew(String groupId, String memberId, CoordinatorStep<GroupsState, GroupRecord> step) {
        extend(groupId, memberId, configs.sessionTimeoutMs(groupId), step);
    }

    @Override
    protected void resume(String groupId, StoredShareGroup group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        renew(groupId, memberId, step);
    }
}
