package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.metadata.ClusterMetadata;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Whether a leader may answer from its own state. A broker that is cut off or was paused gets no new metadata, so it cannot
 * see that it has been replaced. A leader is in one of three states:
 * <ul>
 * <li>It <i>holds the lease</i> while the controllers, or all other members of the ISR, have recently responded to something
 * that it has sent. Each lease counts from the sending, so messages that have waited during a pause give none.
 * <li>Without it, it has to find out: it acknowledges only what is committed, and reports no errors of sequences.
 * <li>It is <i>stale</i> once the controllers have been silent for long enough to replace it, and a member is silent too.
 * Then it sends its writers away. Its role does not change, and the state ends when either is back.
 * </ul>
 * Owned by the shard; ends with the leader epoch.
 */
final class LeaderLease {
    private final IsrContext context;
    private final TopicIdPartition partition;
    private final Followers followers;
    private final IsrNegotiation negotiation;
    private boolean isStale;

    LeaderLease(IsrContext context, TopicIdPartition partition, Followers followers,
            IsrNegotiation negotiation) {
        this.context = context;
        this.partition = partition;
        this.followers = followers;
        this.negotiation = negotiation;
    }

    /** @param isUnderMinIsr whether a replica outside the ISR may be elected */
    boolean isHeld(BrokerIds isr, boolean isUnderMinIsr) {
        return context.cluster().holdsLease(partition) || (!isUnderMinIsr && haveAllConfirmed(isr));
    }

    /** With a short session, a leader that is cut off is replaced before the quick lag is over. */
    private boolean haveAllConfirmed(BrokerIds isr) {
        long sinceMs = context.nowMs() - Math.min(context.limits().quickLagMs(), context.cluster().leaseMs());
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            if (isr.contains(each.brokerId()) && each.confirmedMs() <= sinceMs)
                return false;
        }
        return true;
    }

    /**
     * Evaluates the state for a write, and returns whether the leader is stale. A mistake fails requests after their
     * append, so a member that is merely busy is no reason.
     *
     * @param sinceMs when all members last had everything
     */
    boolean checkStale(BrokerIds isr, long sinceMs) {
        if (!isStale && isIsolated(isr) && !areAllBusy(isr, sinceMs))
            setStale(true);
        return isStillStale(isr);
    }

    /** Evaluates the state again if the leader was stale, and returns whether it still is. */
    boolean isStillStale(BrokerIds isr) {
        if (isStale && !isIsolated(isr))
            setStale(false);
        return isStale;
    }

    /** Returns whether any member still copies the log. One that has all of it does not repeat its position. */
    boolean isFollowed(BrokerIds isr, long logEndOffset) {
        long beforeMs = context.nowMs() - context.limits().quickLagMs();
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            boolean isIdle = each.logEndOffset() == logEndOffset
                    && context.cluster().isFollowedBy(each.brokerId());
            if (isr.contains(each.brokerId()) && (isIdle || each.lastSeenMs() > beforeMs))
                return true;
        }
        return false;
    }

    /** Called when the replica no longer leads. */
    void end() {
        if (isStale)
            setStale(false);
    }

    private void setStale(boolean newIsStale) {
        isStale = newIsStale;
        context.cluster().reportStaleLeader(partition, newIsStale);
    }

    /**
     * The broker on the active controller's node still gets responses from that controller, but none to a proposal. It
     * proposes only after a member has been silent for the quick lag.
     */
    private boolean isIsolated(BrokerIds isr) {
        ClusterMetadata cluster = context.cluster();
        if (cluster.holdsLease(partition) || !isAnySilent(isr))
            return false;
        long replacedAfterMs = cluster.replacedAfterMs(partition);
        return !cluster.haveControllersAnsweredSince(context.nowMs() - replacedAfterMs)
                || negotiation.isUnsettledFor(replacedAfterMs - context.limits().quickLagMs());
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
