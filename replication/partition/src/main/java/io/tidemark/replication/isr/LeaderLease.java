package io.tidemark.replication.isr;

import io.tidemark.replication.metadata.ClusterMetadata;
import java.util.Arrays;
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
public final class LeaderLease {
    private final IsrContext context;
    private final TopicIdPartition partition;
    private final Followers followers;
    private final IsrNegotiation negotiation;
    private final IsrPolicy policy;

    /** Invariant: the cluster's metadata has been told this value. */
    private boolean wasFoundStale;

    LeaderLease(IsrContext context, TopicIdPartition partition, Followers followers,
            IsrNegotiation negotiation, IsrPolicy policy) {
        this.context = context;
        this.partition = partition;
        this.followers = followers;
        this.negotiation = negotiation;
        this.policy = policy;
    }

    /** @param isUnderMinIsr whether a replica outside the ISR may be elected */
    boolean isHeld(boolean isUnderMinIsr) {
        return context.cluster().holdsLease(partition) || (!isUnderMinIsr && haveAllConfirmed());
    }

    /** With a short session, a leader that is cut off is replaced before the quick lag is over. */
    private boolean haveAllConfirmed() {
        long sinceMs = context.nowMs() - Math.min(context.limits().quickLagMs(), context.cluster().leaseMs());
        for (ReplicaProgress member : followers.members()) {
            if (member.confirmedMs() <= sinceMs)
                return false;
        }
        return true;
    }

    /** Returns whether {@link #detectStale} has found the leader stale, and it is still isolated. */
    public boolean isStale() {
        return wasFoundStale && isIsolated();
    }

    /**
     * Called for a write that cannot be answered now. A mistake fails requests after their append, so a member that is
     * merely busy is no reason to become stale.
     */
    public void detectStale() {
        setStale(isIsolated() && (wasFoundStale || !areAllBusy()));
    }

    /** Ends the stale state if the controllers or the members are back. */
    public void refreshStale() {
        setStale(isStale());
    }

    /** Returns whether any member still copies the log. One that has all of it does not repeat its position. */
    public boolean isFollowed(long logEndOffset) {
        return Arrays.stream(followers.members()).anyMatch(member -> hasJustFetched(member)
                || (member.logEndOffset() == logEndOffset
                        && context.cluster().isFollowedBy(member.brokerId())));
    }

    /** Called when the replica no longer leads. */
    void end() {
        setStale(false);
    }

    private void setStale(boolean isStale) {
        if (isStale == wasFoundStale)
            return;
        wasFoundStale = isStale;
        context.cluster().reportStaleLeader(partition, isStale);
    }

    /**
     * The broker on the active controller's node still gets responses from that controller, but none to a proposal. It
     * proposes only after a member has been silent for the quick lag.
     */
    private boolean isIsolated() {
        ClusterMetadata cluster = context.cluster();
        if (cluster.holdsLease(partition) || haveAllJustFetched())
            return false;
        long replacedAfterMs = cluster.replacedAfterMs(partition);
        return !cluster.haveControllersAnsweredSince(context.nowMs() - replacedAfterMs)
                || negotiation.isUnsettledFor(replacedAfterMs - context.limits().quickLagMs());
    }

    private boolean areAllBusy() {
        return Arrays.stream(followers.members())
                .allMatch(member -> policy.mayBeBusy(member, policy.isrCaughtUpMs(), context.nowMs()));
    }

    private boolean haveAllJustFetched() {
        for (ReplicaProgress member : followers.members()) {
            if (!hasJustFetched(member))
                return false;
        }
        return true;
    }

    private boolean hasJustFetched(ReplicaProgress member) {
        return member.lastSeenMs() > context.nowMs() - context.limits().quickLagMs();
    }
}
