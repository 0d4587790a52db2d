package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.request.FollowerView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The progress of all followers of one leader, in the order of the assigned replicas. Owned by the shard. */
final class Followers {
    private static final ReplicaProgress[] NONE = {};

    private ReplicaProgress[] all = NONE;

    /** Applies a new replica assignment. Replicas that remain keep their progress. */
    void assign(BrokerIds replicas, int leader, long nowMs) {
        ReplicaProgress[] assigned = new ReplicaProgress[replicas.size()
                - (replicas.contains(leader) ? 1 : 0)];
        int count = 0;
        for (int i = 0; i < replicas.size(); i++) {
            int id = replicas.get(i);
            if (id == leader)
                continue;
            ReplicaProgress known = find(id);
            assigned[count++] = known == null ? new ReplicaProgress(id, nowMs) : known;
        }
        all = assigned;
    }

    int count() {
        return all.length;
    }

    ReplicaProgress get(int index) {
        return all[index];
    }

    @Nullable
    ReplicaProgress find(int brokerId) {
        for (ReplicaProgress each : all) {
            if (each.brokerId() == brokerId)
                return each;
        }
        return null;
    }

    /** Returns what others may know of the followers. */
    List<FollowerView> views(BrokerIds isr, long nowMs) {
        List<FollowerView> views = new ArrayList<>(all.length);
        for (ReplicaProgress each : all) {
            views.add(new FollowerView(each.brokerId(), each.logStartOffset(), each.logEndOffset(),
                    nowMs - each.lastCaughtUpMs(), nowMs - each.lastSeenMs(),
                    isr.contains(each.brokerId())));
        }
        return views;
    }

    /** Restarts the times of the followers that have joined the ISR, so that they are not removed for their past. */
    void resetJoined(BrokerIds before, BrokerIds after, long nowMs) {
        for (ReplicaProgress each : all) {
            if (after.contains(each.brokerId()) && !before.contains(each.brokerId()))
                each.resetLag(nowMs);
        }
    }

    /** Returns whether a member copies much faster than a follower. */
    boolean isSlow(ReplicaProgress follower, BrokerIds isr, long nowMs) {
        for (ReplicaProgress other : all) {
            if (other.brokerId() != follower.brokerId() && isr.contains(other.brokerId())
                    && follower.speed().isSlowBeside(other.speed(), nowMs))
                return true;
        }
        return false;
    }

    void resetTimes(long nowMs) {
        for (ReplicaProgress each : all) each.resetTimes(nowMs);
    }
}
