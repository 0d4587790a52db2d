package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.session.Departures;
import io.tidemark.broker.group.session.MemberSessions;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredShareGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;

/** Handles members that leave or fall silent. */
final class ShareDepartures extends Departures<StoredShareGroup> {

    private final MemberSessions<StoredShareGroup> sessions;
    private final ShareRebalance rebalance;

    ShareDepartures(MemberSessions<StoredShareGroup> sessions, ShareRebalance rebalance) {
        super(sessions);
        this.sessions = sessions;
        this.rebalance = rebalance;
    }

    void leave(ShareHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        String groupId = heartbeat.body().groupId();
        String memberId = heartbeat.body().memberId();
        StoredShareGroup group = step.newest().shareGroup(groupId);
        if (group == null) {
            heartbeat.refuse(GroupRefusal.unknownGroup(groupId));
            return;
        }
        if (!group.members().containsKey(memberId)) {
            heartbeat.refuse(GroupRefusal.unknownMember(groupId, memberId));
            return;
        }
        ShareGroupHeartbeatResponseData response = new ShareGroupHeartbeatResponseData().setMemberId(memberId)
                .setMemberEpoch(heartbeat.body().memberEpoch());
        sessions.append(removal(groupId, group, memberId, step), step, heartbeat.respondingWith(response));
    }

    @Override
    protected ShareGroupChange removal(String groupId, StoredShareGroup group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        sessions.end(groupId, memberId, step);
        ShareGroupChange change = new ShareGroupChange(groupId, group);
        change.remove(memberId);
        rebalance.update(change, true, step.wallMs());
        return change;
    }
}
