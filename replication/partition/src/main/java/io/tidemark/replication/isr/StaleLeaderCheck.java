package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.replica.ReplicationLimits;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Detects that a leader has probably been replaced. A broker that is partitioned from the others receives no new
 * metadata, but it can observe that members of its ISR do not fetch, and that the controllers, which alone could
 * shrink the ISR, do not respond either. Then requests with acks=all cannot complete here: the followers fetch, now
 * or soon, from another leader, and the batches appended here either exist there or will be truncated. So these
 * requests fail with NOT_LEADER_OR_FOLLOWER, and their clients look for the new leader instead of waiting for a
 * timeout. The role does not change: the state ends when the members fetch again or the controllers respond. Owned by
 * the shard; ends with the leader epoch.
 */
final class StaleLeaderCheck {
    private final IsrContext context;
    private final TopicIdPartition partition;
    private final Followers followers;
    private final IsrNegotiation negotiation;
    private boolean isStale;

    StaleLeaderCheck(IsrContext context, TopicIdPartition partition, Followers followers,
            IsrNegotiation negotiation) {
        this.context = context;
        this.partition = partition;
        this.followers = followers;
        this.negotiation = negotiation;
    }

    /**
     * Evaluates the state, while a produce request is pending, and returns whether the leader is probably stale. A
     * mistake fails requests after their append, so a member that is merely busy is no reason.
     *
     * @param sinceMs when all members last had everything
     */
    boolean check(BrokerIds isr, long sinceMs) {
        if (!isStale && isIsolated(isr) && !areAllBusy(isr, sinceMs)
                && !context.cluster().survivesShortOutage(partition))
            set(true);
        return recheck(isr);
    }

    /** Evaluates the state again if the leader was probably stale, and returns whether it still is. */
    boolean recheck(BrokerIds isr) {
        if (isStale && !isIsolated(isr))
            set(false);
        return isStale;
    }

    /**
     * Returns whether the controllers and all other members of the ISR have recently become silent. That shows before
     * one of those members can be elected. A broker that was paused must assume so: the fetches that it reads may be
     * from before the pause, and it has only just begun to ask the controllers.
     */
    boolean isRecentlyCutOff(BrokerIds isr) {
        if (isr.size() < 2 || !context.cluster().mayLackElections())
            return false;
        long nowMs = context.nowMs();
        if (context.cluster().wasPaused(ReplicationLimits.SHORT_OUTAGE_MS, nowMs))
            return true;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            if (isr.contains(each.brokerId()) && each.lastSeenMs() > nowMs - context.limits().quickLagMs())
                return false;
        }
        return context.cluster().haveControllersAnsweredSince(nowMs - ReplicationLimits.SHORT_OUTAGE_MS);
    }

    /** Ends the check, because the replica no longer leads. */
    void end() {
        if (isStale)
            set(false);
    }

    private void set(boolean newIsStale) {
        isStale = newIsStale;
        context.cluster().reportStaleLeader(partition, newIsStale);
    }

    private boolean isIsolated(BrokerIds isr) {
        boolean withoutControllers = context.cluster().isSessionExpired()
                || negotiation.isUnsettledFor(context.limits().replacedAfterMs());
        return withoutControllers && isAnySilent(isr);
    }

    private boolean areAllBusy(BrokerIds isr, long sinceMs) {
        long nowMs = context.nowMs();
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            long silentMs = nowMs - Math.max(each.lastSeenMs(), sinceMs);
            if (isr.contains(each.brokerId()) && !context.transfers().isReceiving(each.brokerId(), nowMs)
                    && silentMs >= context.silence().allowedMs(each, false, nowMs))
                return false;
        }
        return true;
    }

    private boolean isAnySilent(BrokerIds isr) {
        long beforeMs = context.nowMs() - context.limits().quickLagMs();
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            if (isr.contains(each.brokerId()) && each.lastSeenMs() <= beforeMs)
                return true;
        }
        return false;
    }
}
