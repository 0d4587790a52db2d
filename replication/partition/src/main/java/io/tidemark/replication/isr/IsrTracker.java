package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ISR of a partition, as its leader sees it in one leader epoch. It tracks the followers' progress from their
 * fetches, proposes ISR changes, and advances the high watermark. Owned by the shard.
 */
public final class IsrTracker {
    private static final Comparator<ReplicaProgress> BEST_TO_READ_LAST = Comparator
            .comparingLong(ReplicaProgress::logEndOffset).thenComparingLong(ReplicaProgress::lastCaughtUpMs)
            .thenComparingInt(ReplicaProgress::brokerId);

    private static final Logger LOG = LoggerFactory.getLogger(IsrTracker.class);

    /** The leader, which has the requests that wait for the followers. Called on the shard. */
    public interface Listener {
        /** Called when the controllers have committed a proposal; must pass the result to {@link #update}. */
        void isrCommitted(PartitionRegistration later);

        /** Called when a proposal was refused, so that the followers it adds no longer count. */
        void proposalRefused();

        /** Called when a broker was found silent; must call {@link #removeOverdue} if a write waits. */
        void checkAwaitedMembers();
    }

    private final IsrContext context;
    private final LocalReplica local;
    private final Listener listener;
    private final Followers followers = new Followers();
    private final IsrPolicy policy;
    private final IsrNegotiation negotiation;
    private final LeaderLease lease;

    /** Invariant: the leader epoch stays the same, and the partition epoch rises. */
    private PartitionRegistration registration;

    /** Only for logging: the high watermark at which records were last seen waiting, and the last one logged. */
    private long waitingAt = -1;
    private long loggedAt = -1;

    /** @param epochStartOffset the log end offset at the start of this leader epoch */
    public IsrTracker(IsrContext context, LocalReplica local, PartitionRegistration registration,
            long epochStartOffset, Listener listener) {
        this.context = context;
        this.local = local;
        this.listener = listener;
        this.registration = registration;
        this.policy = new IsrPolicy(context, local, followers, epochStartOffset,
                registration.leaderEpoch() == 0, this::isUnderMinIsr);
        this.negotiation = new IsrNegotiation(context, local, followers, listener);
        this.lease = new LeaderLease(context, local.id(), followers, negotiation, policy);
        followers.assign(registration, context.nowMs());
    }

    /** Joins the other leaders of the shard, which tell each other about silent brokers. */
    public void begin() {
        context.silentBrokers().add(listener);
    }

    public void update(PartitionRegistration later) {
        if (later.leaderEpoch() != registration.leaderEpoch() || !later.isLaterThan(registration))
            throw local.fault("leads by " + registration + ", and was updated to " + later);
        LOG.debug("{} had ISR {}, and now leads by {}", local.id(), registration.isr(), later);
        // A broker that catches up shares its link with that work, so its delays until it joins do not make it slow.
        later.isr().stream().filter(id -> !isMember(id))
                .forEach(context.links()::excuse);
        registration = later;
        negotiation.superseded();
        followers.assign(later, context.nowMs());
        lease.refreshStale();
    }

    /** Ends with the leader epoch, and drops an unsettled proposal. */
    public void end() {
        context.silentBrokers().remove(listener);
        negotiation.superseded();
        lease.end();
    }

    // ---- state

    /** The newest registration, with the committed ISR. */
    public PartitionRegistration registration() {
        return registration;
    }

    /** The followers, in the order of the assigned replicas; those that are not in the ISR are the OSR. */
    public List<FollowerView> followers() {
        long nowMs = context.nowMs();
        return Arrays.stream(followers.all())
                .map(follower -> new FollowerView(follower.brokerId(), follower.logStartOffset(),
                        follower.logEndOffset(), nowMs - follower.lastCaughtUpMs(),
                        nowMs - follower.lastSeenMs(), isMember(follower.brokerId())))
                .toList();
    }

    public boolean isFollower(int brokerId) {
        return followers.find(brokerId) != null;
    }

    public boolean isMember(int brokerId) {
        return registration.isr().contains(brokerId);
    }

    public boolean isUnderMinIsr() {
        return registration.isr().size() < minInsync();
    }

    private int minInsync() {
        return local.minInsyncReplicas(registration.replicas().size());
    }

    /** Returns whether a replica is not in the ISR or has not yet fetched everything. */
    public boolean isAnyBehind() {
        return followers.members().length < followers.all().length
                || local.log().highWatermark() < local.log().logEndOffset();
    }

    /** Returns whether the high watermark waits for members, all of which receive large responses of any partitions. */
    public boolean isAwaitingTransfers() {
        boolean isWaiting = false;
        for (ReplicaProgress member : followers.members()) {
            if (member.logEndOffset() > local.log().highWatermark())
                continue;
            if (!context.links().isReceiving(member.brokerId(), context.nowMs()))
                return false;
            isWaiting = true;
        }
        return isWaiting;
    }

    /**
     * Returns whether a follower is on its way back into the ISR. One that a reassignment adds counts only while writers
     * take all the capacity, so that it would never join. The partition lacks no replica without it.
     */
    public boolean isCatchingUp(int brokerId) {
        if (isMember(brokerId))
            return false;
        if (context.cluster().isAdding(local.id(), brokerId) && !context.window().isSteadilySaturated())
            return false;
        ReplicaProgress follower = followers.find(brokerId);
        return follower != null && policy.isCatchingUp(follower, context.nowMs());
    }

    public int countCatchingUp() {
        int count = 0;
        for (ReplicaProgress follower : followers.all())
            count += isCatchingUp(follower.brokerId()) ? 1 : 0;
        return count;
    }

    /**
     * Returns the member in a consumer's rack that has its fetch offset (KIP-392). Without one, or if the leader is in that
     * rack itself, it returns {@link FetchedPartition#NO_REPLICA}.
     */
    public int selectReadReplica(ConsumerLocation location, long fetchOffset) {
        if (location.rack().isEmpty() || context.cluster().isNear(registration.leader(), location))
            return FetchedPartition.NO_REPLICA;
        return Arrays.stream(followers.members())
                .filter(member -> member.has(fetchOffset)
                        && context.cluster().isNear(member.brokerId(), location))
                .max(BEST_TO_READ_LAST).map(ReplicaProgress::brokerId).orElse(FetchedPartition.NO_REPLICA);
    }

    /** Returns the lowest log start offset of the followers that are alive or could become leader, if there are any. */
    public long minLogStartOffset() {
        long low = Long.MAX_VALUE;
        for (ReplicaProgress follower : followers.all()) {
            if (isAliveOrElectable(follower.brokerId()))
                low = Math.min(low, follower.logStartOffset());
        }
        return low;
    }

    private boolean isAliveOrElectable(int brokerId) {
        ClusterMetadata cluster = context.cluster();
        return cluster.isAlive(brokerId) || isMember(brokerId) || negotiation.mayContain(brokerId)
                || cluster.isEligible(local.id(), brokerId);
    }

    /**
     * Returns whether a follower is known to have had this leader's records below a committed offset: it may be
     * elected, or has fetched that far in this epoch.
     */
    public boolean hasReplicated(int brokerId, long committedOffset) {
        ReplicaProgress follower = followers.find(brokerId);
        return isMember(brokerId) || (follower != null && follower.logEndOffset() >= committedOffset)
                || context.cluster().isEligibleIn(local.id(), registration.partitionEpoch(), brokerId);
    }

    // ---- progress

    /** Called before the leader appends: members that have everything begin to lag only now. */
    public void beforeAppend() {
        policy.beforeAppend();
    }

    /**
     * Records the progress that a follower's fetch reports.
     *
     * @return false if the fetch is ignored: it has an older broker epoch, is not from a follower, or lies beyond
     *     this log
     */
    public boolean fetched(FetchReader.Follower reader, long fetchOffset) {
        ReplicaProgress follower = followers.find(reader.brokerId());
        if (follower == null || fetchOffset > local.log().logEndOffset())
            return false;
        if (!follower.fetched(reader.brokerEpoch(), fetchOffset, reader.logStartOffset(),
                local.log().logEndOffset(), context.nowMs()))
            return false;
        context.silentBrokers().markActive(reader.brokerId());
        lease.refreshStale();
        return true;
    }

    /** Records the log start offset of a follower without room. It still counts as silent, and cannot join. */
    public void trimmed(FetchReader.Follower reader) {
        ReplicaProgress follower = followers.find(reader.brokerId());
        if (follower != null)
            follower.trimmed(reader.brokerEpoch(), reader.logStartOffset());
    }

    /**
     * Records that a follower was sent records, as {@link CopySpeed#sent}. Of several pieces in flight, one at a time is
     * measured.
     */
    public void sent(int brokerId, long offset, int responseBytes, int requestedBytes) {
        ReplicaProgress follower = followers.find(brokerId);
        if (follower == null)
            return;
        long nowMs = context.nowMs();
        if (offset <= follower.logEndOffset() || !follower.speed().isMeasuring())
            follower.speed().sent(offset, responseBytes, requestedBytes, nowMs);
        context.links().sent(follower, responseBytes, context.window().isSaturated(), nowMs);
    }

    /** Records that other partitions have filled a follower's response. It waits for its turn, and is not silent. */
    public void passedOver(int brokerId) {
        ReplicaProgress follower = followers.find(brokerId);
        if (follower != null)
            follower.markSeen(context.nowMs());
    }

    /** Returns whether a fetch reports more than the follower's recorded progress. */
    public boolean isAheadOfProgress(FetchReader.Follower reader, long fetchOffset) {
        ReplicaProgress follower = followers.find(reader.brokerId());
        return follower != null && (fetchOffset > follower.logEndOffset()
                || reader.logStartOffset() > follower.logStartOffset());
    }

    /** Returns whether a fetch reports less than the follower's recorded progress. */
    public boolean isBehindProgress(FetchReader.Follower reader, long fetchOffset) {
        ReplicaProgress follower = followers.find(reader.brokerId());
        return follower != null && (fetchOffset < follower.logEndOffset()
                || reader.logStartOffset() < follower.logStartOffset());
    }

    /**
     * Advances the high watermark to the smallest replicated offset in the maximal ISR, and returns whether it has changed.
     * A replica that leaves an ISR below {@code min.insync.replicas} stays eligible to lead, so nothing is committed without
     * it while the ISR is that small (KIP-966).
     */
    public boolean advanceHighWatermark() {
        long before = local.log().highWatermark();
        if (isUnderMinIsr() || local.log().logEndOffset() == before)
            return false;
        long replicated = local.replicatedOffset();
        for (ReplicaProgress follower : followers.all()) {
            if (follower.logEndOffset() < replicated && isAwaited(follower))
                replicated = follower.logEndOffset();
        }
        if (replicated <= before)
            return false;
        local.log().advanceHighWatermark(replicated);
        return true;
    }

    private boolean isAwaited(ReplicaProgress follower) {
        return isMember(follower.brokerId()) || negotiation.mayContain(follower.brokerId())
                || policy.isJoining(follower, context.nowMs());
    }

    /** Restarts the lag times of all followers: this broker was stalled, and cannot tell which of them were silent. */
    public void stalled() {
        context.silentBrokers().clear();
        for (ReplicaProgress follower : followers.all())
            follower.resetTimes(context.nowMs());
    }

    public LeaderLease lease() {
        return lease;
    }

    /** Returns whether this leader may answer from its own state. */
    public boolean holdsLease() {
        return lease.isHeld(isUnderMinIsr());
    }

    // ---- ISR changes

    /** Proposes to add a follower that has just fetched, if it may join, together with all others that may. */
    public void proposeJoin(int brokerId) {
        if (isMember(brokerId) || !negotiation.isFree())
            return;
        BrokerIds joined = policy.withJoiners(registration.isr(), 0);
        if (joined.contains(brokerId))
            propose(joined, "followers have caught up");
    }

    /**
     * Proposes to remove the members that are overdue without any waiting write, or else to add followers that had caught up
     * before they were allowed to join and have nothing more to fetch. Called periodically.
     */
    public void checkLag() {
        lease.refreshStale();
        if (LOG.isDebugEnabled() && local.log().highWatermark() < local.log().logEndOffset())
            logHeldHighWatermark(local.log().highWatermark());
        if (negotiation.isFree())
            policy.reportSlowMembers();
        removeOverdue(ReplicaProgress.UNKNOWN, context.nowMs());
        if (!negotiation.isFree())
            return;
        BrokerIds joined = policy.withJoiners(registration.isr(), local.log().logEndOffset());
        if (!joined.equals(registration.isr()))
            propose(joined, "followers have caught up");
    }

    /** Logs once that records have waited for the same high watermark at two checks. */
    private void logHeldHighWatermark(long offset) {
        if (offset == waitingAt && offset != loggedAt) {
            loggedAt = offset;
            LOG.debug("The high watermark of {} is held: {}", local.id(), inputs());
        }
        waitingAt = offset;
    }

    private void propose(BrokerIds newIsr, String why) {
        if (LOG.isDebugEnabled())
            LOG.debug("Proposing ISR {} for {}, since {}: {}", newIsr, local.id(), why, inputs());
        negotiation.propose(registration, newIsr);
    }

    /** Describes what the ISR and the high watermark depend on. */
    private String inputs() {
        return "ISR %s, min.insync.replicas %d, %s, high watermark %d, replicated here %d, log end offset %d, %s"
                .formatted(registration.isr(), minInsync(), negotiation, local.log().highWatermark(),
                        local.replicatedOffset(), local.log().logEndOffset(), followers());
    }

    /** Returns whether a member was found silent in any partition of the shard. */
    public boolean hasSilentMember() {
        return context.silentBrokers().isAnyIn(registration.isr());
    }

    /** Proposes to remove the {@link IsrPolicy#leavers}. */
    public void removeOverdue(long awaitedOffset, long sinceMs) {
        if (!negotiation.isFree())
            return;
        List<IsrPolicy.Leaver> leavers = policy.leavers(awaitedOffset, sinceMs, registration.isr().size(),
                minInsync());
        if (leavers.isEmpty())
            return;
        BrokerIds left = registration.isr();
        for (IsrPolicy.Leaver leaver : leavers) {
            left = left.minus(leaver.member().brokerId());
            if (leaver.why() == IsrPolicy.Overdue.SILENT)
                context.silentBrokers().markSilent(leaver.member().brokerId());
        }
        propose(left, "members are overdue (" + leavers + ")");
    }
}
