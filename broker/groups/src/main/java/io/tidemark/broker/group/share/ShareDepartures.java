package io.tidemark.broker.group.share;

import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.classic.RebalanceReason;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.StoredShareGroup;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles members that leave or fall silent. */
final class ShareDepartures {
    private static final Logger LOG = LoggerFactory.getLogger(ShareDepartures.class);

    private final ShareMemberSessions sessions;
    private final ShareRebalance rebalance;

    ShareDepartures(ShareMemberSessions sessions, ShareRebalance rebalance) {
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

    private ShareGroupChange removal(String groupId, StoredShareGroup group, String memberId,
            CoordinatorStep<GroupsState, GroupRecord> step) {
        sessions.end(groupId, memberId, step);
        ShareGroupChange change = new ShareGroupChange(groupId, group);
        change.remove(memberId);
        rebalance.update(change, true, step.wallMs());
        return change;
    }

    /** Removes a member whose session has expired. */
    void onSession(ShareTimer.Session timer, CoordinatorStep<GroupsState, GroupRecord> step) {
        if (!sessions.hasExpired(timer, step))
            return;
        StoredShareGroup group = step.newest().shareGroup(timer.groupId());
        if (group == null || !group.members().containsKey(timer.memberId())) {
            sessions.end(timer.groupId(), timer.memberId(), step);
            return;
        }
        LOG.info("Group {}: {}", new RebalanceReason(timer.groupId()),
                new RebalanceReason("a member's session timed out", timer.memberId(), null));
        sessions.append(removal(timer.groupId(), group, timer.memberId(), step), step, (_, _) -> {});
    }
}
