package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.ConsumerLocation;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ISR of a partition, as its leader sees it in one leader epoch. It tracks the followers' progress from their
 * fetches, proposes ISR changes, and advances the high watermark. Owned by the shard.
 */
public final class IsrTracker {
    private static final Logger LOG = LoggerFactory.getLogger(IsrTracker.class);

    /** The leader, which has the requests that wait for the followers. Called on the shard. */
    public interface Listener {
        /** Called when the controllers have committed a proposal; must pass the result to {@link #update}. */
        void isrCommitted(PartitionRegistration later);

        /** Called when a proposal was refused, so that the followers it adds no longer count. */
        void proposalRefused();

        /** Called when a broker was found silent; must call {@link #removeSilent} if a produce request waits. */
        void checkSilentFollowers();
    }

    private final IsrContext context;
    private final LocalReplica local;
    private final Listener listener;
    private final Followers followers = new Followers();
    private final IsrPolicy policy;
    private final IsrNegotiation negotiation;
    private final LeaderLease lease;
    private final HighWatermark highWatermark;
    private final ReadReplicaSelector readReplicas;

    /** Invariant: the leader epoch stays the same, and the partition epoch rises. */
    private PartitionRegistration registration;

    /** Only for logging: the high watermark at which records were last seen waiting, and the last one logged. */
    private long waitingAt = -1;
    private long loggedAt = -1;

    /** When the log last grew while all members of the ISR had everything. */
    private long isrCaughtUpMs;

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
        this.lease = new LeaderLease(context, local.id(), followers, negotiation);
        this.highWatermark = new HighWatermark(context, local, followers, policy, negotiation);
        this.readReplicas = new ReadReplicaSelector(context.cluster(), registration.leader(), followers);
        this.isrCaughtUpMs = context.nowMs();
        followers.assign(registration.replicas(), registration.leader(), isrCaughtUpMs);
    }

    /** Joins the other leaders of the shard, which tell each other about silent brokers. */
    public void begin() {
        context.silentBrokers().add(listener);
    }

    public void update(PartitionRegistration later) {
        if (later.leaderEpoch() != registration.leaderEpoch() || !later.isLaterThan(registration))
            throw local.fault("leads by " + registration + ", and was updated to " + later);
        LOG.debug("{} had ISR {}, and now leads by {}", local.id(), registration.isr(), later);
        followers.resetJoined(registration.isr(), later.isr(), context.nowMs());
        later.isr().stream().filter(each -> !registration.isr().contains(each))
                .forEach(context.slowBrokers()::onJoined);
        registration = later;
        negotiation.superseded();
        lease.isStillStale(later.isr());
        followers.assign(later.replicas(), later.leader(), context.nowMs());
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
        return followers.views(registration.isr(), context.nowMs());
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
        return registration.isr().size() <= followers.count()
                || local.log().highWatermark() < local.log().logEndOffset();
    }

    /** Returns whether the high watermark waits for members, all of which receive large responses of any partitions. */
    public boolean isAwaitingTransfers() {
        boolean isWaiting = false;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress each = followers.get(i);
            if (!isMember(each.brokerId()) || each.logEndOffset() > local.log().highWatermark())
                continue;
            if (!context.transfers().isReceiving(each.brokerId(), context.nowMs()))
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
        for (int i = 0; i < followers.count(); i++)
            count += isCatchingUp(followers.get(i).brokerId()) ? 1 : 0;
        return count;
    }

    /** Returns the follower that a consumer is to read from, or {@link FetchedPartition#NO_REPLICA}. */
    public int selectReadReplica(ConsumerLocation location, long fetchOffset) {
        return readReplicas.select(registration.isr(), location, fetchOffset);
    }

    /** Returns the lowest log start offset of the followers that are alive or could become leader, if there are any. */
    public long minLogStartOffset() {
        long low = Long.MAX_VALUE;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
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
        if (local.log().highWatermark() == local.log().logEndOffset())
            isrCaughtUpMs = context.nowMs();
    }

    /**
     * Records the progress that a follower's fetch reports.
     *
     * @return false if the fetch is ignored: it has an older broker epoch, or is not from a follower
     */
    public boolean fetched(FetchReader.Follower reader, long fetchOffset) {
        ReplicaProgress follower = followers.find(reader.brokerId());
        if (follower == null)
            return false;
        long nowMs = context.nowMs();
        long tookMs = follower.speed().outstandingMs(nowMs);
        if (!follower.fetched(reader.brokerEpoch(), fetchOffset, reader.logStartOffset(),
                local.log().logEndOffset(), nowMs))
            return false;
        context.silence().fetched(reader.brokerId(), nowMs);
        if (isMember(reader.brokerId()))
            context.silence().acknowledged(tookMs, nowMs);
        context.silentBrokers().markActive(reader.brokerId());
        lease.isStillStale(registration.isr());
        return true;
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
        context.transfers().sent(follower, responseBytes, context.window().isSaturated(), nowMs);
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

    /** Advances the high watermark of the log as far as possible, and returns whether it has changed. */
    public boolean advanceHighWatermark() {
        return highWatermark.advance(registration.isr(), minInsync());
    }

    /** Restarts the lag times of all followers: this broker was stalled, and cannot tell which of them were silent. */
    public void stalled() {
        context.silentBrokers().clear();
        followers.resetTimes(context.nowMs());
    }

    /** As {@link SilenceAllowance#timerFired}. */
    public void timerFired(long lateMs, boolean isPause) {
        context.silence().timerFired(lateMs, isPause, context.nowMs());
    }

    /** Returns whether this leader has probably been replaced. Called for a write that cannot be answered now. */
    public boolean checkStale() {
        boolean hasIsrAll = local.log().highWatermark() == local.log().logEndOffset();
        return lease.checkStale(registration.isr(), hasIsrAll ? context.nowMs() : isrCaughtUpMs);
    }

    /** Returns whether {@link #checkStale} has found this leader stale, and it still is. */
    public boolean isStillStale() {
        return lease.isStillStale(registration.isr());
    }

    /** As {@link LeaderLease#isFollowed}. */
    public boolean isFollowed() {
        return lease.isFollowed(registration.isr(), local.log().logEndOffset());
    }

    /** As {@link LeaderLease#isHeld}. */
    public boolean holdsLease() {
        return lease.isHeld(registration.isr(), isUnderMinIsr());
    }

    // ---- ISR changes

    /** Proposes to add a follower that has just fetched, if it may join, together with all others that may. */
    public void proposeJoin(int brokerId) {
        if (isMember(brokerId) || !negotiation.isFree())
            return;
        BrokerIds joined = policy.withJoiners(registration.isr());
        if (joined.contains(brokerId))
            propose(joined, "followers have caught up");
    }

    /**
     * Proposes to remove members that lag by {@code replica.lag.time.max.ms}, or else to add followers that had
     * caught up before they were allowed to join and have nothing more to fetch.
     */
    public void checkLag() {
        lease.isStillStale(registration.isr());
        if (LOG.isDebugEnabled() && local.log().highWatermark() < local.log().logEndOffset())
            logHeldHighWatermark(local.log().highWatermark());
        if (followers.count() == 0 || !negotiation.isFree())
            return;
        BrokerIds isr = registration.isr();
        policy.findSlowMembers(isr, isrCaughtUpMs, context.nowMs());
        BrokerIds left = isr.size() < 2 ? isr
                : policy.withoutLaggards(isr, isrCaughtUpMs, minInsync(), context.nowMs());
        if (left.equals(isr))
            left = policy.withIdleJoiners(isr);
        if (!left.equals(isr))
            propose(left, left.size() < isr.size() ? "members lag" : "followers have caught up");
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

    /**
     * Proposes to remove members that block a produce request because they do not fetch.
     *
     * @param requiredOffset the offset that the request waits for
     * @param sinceMs when it started to wait
     */
    public void removeSilent(long requiredOffset, long sinceMs) {
        if (!negotiation.isFree())
            return;
        BrokerIds left = policy.withoutSilent(registration.isr(), requiredOffset, sinceMs, minInsync(),
                context.nowMs());
        if (left.equals(registration.isr()))
            return;
        propose(left, "writers wait for silent members");
        for (int i = 0; i < registration.isr().size(); i++) {
            int member = registration.isr().get(i);
            if (!left.contains(member))
                context.silentBrokers().markSilent(member);
        }
    }
}
