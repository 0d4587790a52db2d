package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which replicas belong into the ISR. Three rules:
 * <ul>
 * <li>A member that has not been caught up for {@code replica.lag.time.max.ms} is removed, and so is one
 * that has held writers back for that long while another member copied much faster ({@link SlowBrokers}). A member that
 * still copies stays if {@code min.insync.replicas} requires it: without it, writers would not be faster but fail.
 * It also stays if the other followers are no better, unless all of them lag and the leader may remain alone.
 * <li>A member that has not fetched for {@link ReplicationLimits#quickLagMs}, or longer if it is busy
 * ({@link TransferTimes}, {@link SilenceAllowance}), while a produce request has waited for it that long is
 * removed, as long as {@code min.insync.replicas} members remain, so that a hung broker does not
 * block producers for {@code replica.lag.time.max.ms}. If a produce request has already waited that long for it in
 * another partition, and it has not fetched since, it is removed at once. No member is removed by this rule if the
 * controllers have not answered since the member's last fetch either: then this leader is probably the one that is
 * cut off, and would remain alone in the ISR.
 * <li>A follower is added when it has everything below the high watermark and below the leader epoch's start offset,
 * has persisted a log start offset at least as high as the leader's, and its broker may join (KIP-841).
 * </ul>
 * Owned by the shard; stateless.
 */
final class IsrPolicy {
    private static final Comparator<ReplicaProgress> FURTHEST_BEHIND_FIRST = Comparator
            .comparingLong(ReplicaProgress::logEndOffset);

    private final IsrContext context;
    private final LocalReplica local;
    private final Followers followers;
    private final long epochStartOffset;
    private final boolean isNewPartition;
    private final BooleanSupplier isUnderMinIsr;

    IsrPolicy(IsrContext context, LocalReplica local, Followers followers, long epochStartOffset,
            boolean isNewPartition,
            BooleanSupplier isUnderMinIsr) {
        this.context = context;
        this.local = local;
        this.followers = followers;
        this.epochStartOffset = epochStartOffset;
        this.isNewPartition = isNewPartition;
        this.isUnderMinIsr = isUnderMinIsr;
    }

    /**
     * Returns the ISR without the members that lag by the first rule.
     *
     * @param isrCaughtUpMs when all members had everything; the time of a follower's last fetch may be older, since it
     *     sends its position again only after new records
     */
    BrokerIds withoutLaggards(BrokerIds isr, long isrCaughtUpMs, int minInsync, long nowMs) {
        List<ReplicaProgress> copying = new ArrayList<>(0);
        BrokerIds left = isr;
        BrokerIds keepingUp = isr;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
            if (!isLagging(follower, isrCaughtUpMs, nowMs))
                continue;
            keepingUp = keepingUp.minus(follower.brokerId());
            if (nowMs - Math.max(follower.lastAdvanceMs(), isrCaughtUpMs) > context.limits()
                    .replicaLagTimeMaxMs())
                left = left.minus(follower.brokerId());
            else if (!isAsGoodAsTheOthers(follower, isr, nowMs))
                copying.add(follower);
        }
        // Without all laggards the high watermark does advance, and none of them can be elected.
        if (minInsync == 1 && keepingUp.size() == 1)
            return keepingUp;
        copying.sort(FURTHEST_BEHIND_FIRST);
        for (int i = 0; i < copying.size() && left.size() > minInsync; i++)
            left = left.minus(copying.get(i).brokerId());
        return left;
    }

    /**
     * Returns whether a member is not slow, and no other follower in the ISR has even half of what it lacks. Then the writers are
     * too fast for all of them, and it would rejoin at the high watermark right after its removal.
     */
    private boolean isAsGoodAsTheOthers(ReplicaProgress member, BrokerIds isr, long nowMs) {
        if (isr.size() < 3 || !member.speed().isKnown()
                || context.slowBrokers().contains(member.brokerId(), nowMs))
            return false;
        long halfwayOffset = (member.logEndOffset() + local.log().logEndOffset()) / 2;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress other = followers.get(i);
            if (isr.contains(other.brokerId()) && other.logEndOffset() >= halfwayOffset)
                return false;
        }
        return true;
    }

    /**
     * Reports the members that lag and are much slower than another. Unless writes are held back, responses may be so
     * small that distance looks like slowness; then the lag must be longer than two round trips can explain. On a starved
     * machine, chance decides which member is faster, so the lag must be longer still.
     */
    void findSlowMembers(BrokerIds isr, long isrCaughtUpMs, long nowMs) {
        // If this disk is behind too, the writers would gain little without a follower that waits for its own.
        if (local.writes().isBehind())
            return;
        long lagMs = context.silence()
                .extendedMs(context.limits().quickLagMs() * (context.window().isSaturated() ? 1 : 2));
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
            if (isr.contains(follower.brokerId()) && lagsBy(lagMs, follower, isrCaughtUpMs, nowMs)
                    && followers.isSlow(follower, isr, nowMs))
                context.slowBrokers().markDelaying(follower.brokerId(), nowMs);
        }
    }

    /** A slow broker stays in the partitions in which it keeps up. */
    private boolean isLagging(ReplicaProgress follower, long isrCaughtUpMs, long nowMs) {
        ReplicationLimits limits = context.limits();
        boolean isSlow = context.slowBrokers().contains(follower.brokerId(), nowMs);
        long lagMs = isSlow ? limits.quickLagMs() : limits.replicaLagTimeMaxMs();
        return lagsBy(lagMs, follower, isrCaughtUpMs, nowMs);
    }

    private boolean lagsBy(long lagMs, ReplicaProgress follower, long isrCaughtUpMs, long nowMs) {
        return nowMs - isrCaughtUpMs > lagMs
                && !follower.isCaughtUp(local.log().logEndOffset(), nowMs, lagMs);
    }

    /**
     * Returns the ISR without the members that block a produce request, removing as many as allowed, the one that has
     * not fetched for the longest time first.
     *
     * @param requiredOffset the offset that the produce request waits for
     * @param sinceMs when it started to wait
     */
    BrokerIds withoutSilent(BrokerIds isr, long requiredOffset, long sinceMs, int minInsync, long nowMs) {
        BrokerIds left = isr;
        while (left.size() > minInsync) {
            ReplicaProgress silent = mostSilent(left, requiredOffset, nowMs);
            if (silent == null)
                break;
            long silentMs = nowMs - Math.max(silent.lastSeenMs(), sinceMs);
            if (silentMs < context.silence().allowedMs(silent, mayWaitForDisk(silent), nowMs)
                    && !isKnownSilent(silent))
                break;
            if (!context.cluster().haveControllersAnsweredSince(silent.lastSeenMs()))
                break;
            left = left.minus(silent.brokerId());
        }
        return left;
    }

    /** A follower may still be creating the log of a new partition, and its disk probably has the same load as this one. */
    private boolean mayWaitForDisk(ReplicaProgress follower) {
        return (isNewPartition && follower.logEndOffset() == ReplicaProgress.UNKNOWN)
                || local.writes().isUnderHeavyLoad();
    }

    private boolean isKnownSilent(ReplicaProgress follower) {
        return context.silentBrokers().contains(follower.brokerId());
    }

    private @Nullable ReplicaProgress mostSilent(BrokerIds isr, long requiredOffset, long nowMs) {
        ReplicaProgress found = null;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
            if (!isr.contains(follower.brokerId()) || follower.logEndOffset() >= requiredOffset)
                continue;
            if (context.transfers().isReceiving(follower.brokerId(), nowMs) && !isKnownSilent(follower))
                continue;
            if (found == null || isMoreSilent(follower, found))
                found = follower;
        }
        return found;
    }

    private boolean isMoreSilent(ReplicaProgress one, ReplicaProgress other) {
        if (isKnownSilent(one) != isKnownSilent(other))
            return isKnownSilent(one);
        return one.lastSeenMs() < other.lastSeenMs();
    }

    /** Returns the ISR with all followers that may join. */
    BrokerIds withJoiners(BrokerIds isr) {
        BrokerIds joined = isr;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
            if (!isr.contains(follower.brokerId()) && mayJoin(follower))
                joined = joined.plus(follower.brokerId());
        }
        return joined;
    }

    /** Returns the ISR with the followers that may join and are at the log end offset. Others join when they fetch. */
    BrokerIds withIdleJoiners(BrokerIds isr) {
        BrokerIds joined = isr;
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
            boolean hasAll = follower.logEndOffset() == local.log().logEndOffset();
            if (hasAll && !isr.contains(follower.brokerId()) && mayJoin(follower))
                joined = joined.plus(follower.brokerId());
        }
        return joined;
    }

    private boolean mayJoin(ReplicaProgress follower) {
        return follower.logEndOffset() >= Math.max(local.log().highWatermark(), epochStartOffset)
                && mayJoinOnceCaughtUp(follower);
    }

    private boolean mayJoinOnceCaughtUp(ReplicaProgress follower) {
        return follower.logStartOffset() >= local.log().logStartOffset() && mayBrokerJoin(follower);
    }

    /** A slow broker catches up in one partition while the writers wait for it in another, and would never be out of all. */
    private boolean mayBrokerJoin(ReplicaProgress follower) {
        return context.cluster().mayJoinIsr(follower.brokerId(), follower.brokerEpoch())
                && (!context.slowBrokers().contains(follower.brokerId(), context.nowMs())
                        || isUnderMinIsr.getAsBoolean());
    }

    /** Returns whether a follower fetches, and its broker may join once it has caught up. */
    boolean isCatchingUp(ReplicaProgress follower, long nowMs) {
        return follower.logEndOffset() != ReplicaProgress.UNKNOWN
                && nowMs - follower.lastSeenMs() < context.limits().replicaLagTimeMaxMs()
                && mayBrokerJoin(follower);
    }

    /**
     * Returns whether the high watermark waits for a follower that is about to join. Otherwise, under load, it would
     * stay ahead of a follower that is as fast as the others but fetches at different moments, or from further away.
     * It waits for a follower that stops fetching no longer than {@link ReplicationLimits#quickLagMs}.
     */
    boolean isJoining(ReplicaProgress follower, long nowMs) {
        long quickLagMs = context.limits().quickLagMs();
        return (follower.wasCaughtUp(nowMs, quickLagMs) && mayJoin(follower))
                || (follower.isOneFetchBehind(nowMs, quickLagMs) && mayJoinOnceCaughtUp(follower));
    }
}
