package io.tidemark.replication.isr;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.ReplicationLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decides which replicas belong into the ISR.
 *
 * <p>Writers wait for every member, so one that hangs or crawls must leave. But each that leaves costs a copy, and under
 * overload all of them are late. So a member leaves only if it is {@link Overdue}, the worst one first, and as long as
 * {@code min.insync.replicas} members remain: with fewer, writers would fail instead of being faster. Only one that has
 * stopped leaves regardless.
 *
 * <p>A follower joins when it has everything below the high watermark and below the leader epoch's start offset, has
 * persisted a log start offset at least as high as the leader's, and its broker may join (KIP-841).
 *
 * <p>Owned by the shard; ends with the leader epoch.
 */
final class IsrPolicy {
    /** How a member keeps records waiting for too long, from the worst way to the mildest. */
    enum Overdue {
        /** It lacks records, and has copied none for the lag time. */
        STOPPED,
        /** A write waits for it, and it has not fetched for the quick lag and the allowance. */
        SILENT,
        /** It copies, but lags by the lag time, or by the quick lag and the allowance if its broker is slow. */
        SLOW
    }

    record Leaver(ReplicaProgress member, Overdue why) {}

    private static final Comparator<Leaver> WORST_FIRST = Comparator.comparing(Leaver::why)
            .thenComparingLong(leaver -> leaver.member.logEndOffset())
            .thenComparingLong(leaver -> leaver.member.lastSeenMs());

    private final IsrContext context;
    private final LocalReplica local;
    private final Followers followers;
    private final long epochStartOffset;
    private final boolean isNewPartition;
    private final BooleanSupplier isUnderMinIsr;

    /** When the log last grew while all members had everything. An idle follower does not repeat its position. */
    private long isrCaughtUpMs;

    IsrPolicy(IsrContext context, LocalReplica local, Followers followers, long epochStartOffset,
            boolean isNewPartition, BooleanSupplier isUnderMinIsr) {
        this.context = context;
        this.local = local;
        this.followers = followers;
        this.epochStartOffset = epochStartOffset;
        this.isNewPartition = isNewPartition;
        this.isUnderMinIsr = isUnderMinIsr;
        isrCaughtUpMs = context.nowMs();
    }

    /** Called before the leader appends: members that have everything begin to lag only now. */
    void beforeAppend() {
        isrCaughtUpMs = isrCaughtUpMs();
    }

    /** Returns when all members last had everything. */
    long isrCaughtUpMs() {
        return local.log().highWatermark() == local.log().logEndOffset() ? context.nowMs() : isrCaughtUpMs;
    }

    // ---- leaving

    /**
     * Returns the members that are to leave.
     *
     * @param awaitedOffset the offset that the oldest write waits for; {@link ReplicaProgress#UNKNOWN} without a write
     * @param sinceMs when it began to wait for the followers
     */
    List<Leaver> leavers(long awaitedOffset, long sinceMs, int isrSize, int minInsync) {
        long nowMs = context.nowMs();
        List<Leaver> overdue = new ArrayList<>(0);
        for (ReplicaProgress member : followers.members()) {
            if (hasStopped(member, nowMs))
                overdue.add(new Leaver(member, Overdue.STOPPED));
            else if (member.logEndOffset() < awaitedOffset && isSilent(member, sinceMs, nowMs))
                overdue.add(new Leaver(member, Overdue.SILENT));
            else if (isLagging(member, nowMs) && !isAsGoodAsTheOthers(member, minInsync, nowMs))
                overdue.add(new Leaver(member, Overdue.SLOW));
        }
        overdue.sort(WORST_FIRST);
        int spare = isrSize - minInsync;
        while (!overdue.isEmpty() && overdue.size() > spare && overdue.getLast().why != Overdue.STOPPED)
            overdue.removeLast();
        return overdue;
    }

    /** Returns the age of the oldest record that a member lacks. */
    private long lagMs(ReplicaProgress member, long nowMs) {
        return member.logEndOffset() == local.log().logEndOffset() ? 0
                : nowMs - Math.max(member.lastCaughtUpMs(), isrCaughtUpMs);
    }

    private boolean hasStopped(ReplicaProgress member, long nowMs) {
        return Math.min(lagMs(member, nowMs), nowMs - member.lastAdvanceMs()) > context.limits()
                .replicaLagTimeMaxMs();
    }

    /**
     * A leader that can send but not receive finds all members silent, and would remain alone in the ISR. So a silence
     * counts only if the controllers have answered during it.
     */
    private boolean isSilent(ReplicaProgress member, long sinceMs, long nowMs) {
        return (context.silentBrokers().contains(member.brokerId()) || !mayBeBusy(member, sinceMs, nowMs))
                && context.cluster().haveControllersAnsweredSince(member.lastSeenMs());
    }

    /** Returns whether a running member may not have fetched yet, although it has lacked a record since a time. */
    boolean mayBeBusy(ReplicaProgress member, long sinceMs, long nowMs) {
        // Before it reports the first record of a new partition, it creates the log, and maybe hundreds of others.
        boolean isCreatingLog = isNewPartition && member.logEndOffset() <= 0;
        long usualMs = isCreatingLog ? context.limits().stallMs() : context.limits().quickLagMs();
        return context.links().isReceiving(member.brokerId(), nowMs)
                || nowMs - Math.max(member.lastSeenMs(), sinceMs) < context.withAllowance(usualMs);
    }

    /** A slow broker stays in the partitions in which it keeps up. */
    private boolean isLagging(ReplicaProgress member, long nowMs) {
        boolean isSlow = context.links().isSlow(member.brokerId(), nowMs);
        return lagMs(member, nowMs) > (isSlow ? context.withAllowance(context.limits().quickLagMs())
                : context.limits().replicaLagTimeMaxMs());
    }

    /**
     * Writers that outrun all followers make them lag alike, and one that leaves would rejoin at the high watermark at once.
     * So a member whose broker is not slow stays unless another has half of what it lacks, or all may leave together.
     */
    private boolean isAsGoodAsTheOthers(ReplicaProgress member, int minInsync, long nowMs) {
        if (followers.members().length < 2 || !member.speed().isKnown()
                || context.links().isSlow(member.brokerId(), nowMs))
            return false;
        long halfwayOffset = (member.logEndOffset() + local.log().logEndOffset()) / 2;
        boolean mayAllLeave = minInsync == 1;
        for (ReplicaProgress other : followers.members()) {
            if (other.logEndOffset() >= halfwayOffset)
                return false;
            mayAllLeave &= isLagging(other, nowMs);
        }
        return !mayAllLeave;
    }

    /**
     * Back-pressure keeps even a member on a degraded disk or link within the lag time, at the cost of all writers. So this
     * reports the members that another one outdoes to the {@link FollowerLinks}.
     */
    void reportSlowMembers() {
        // If this disk is behind too, the writers would gain little without a follower that waits for its own.
        if (followers.members().length < 2 || local.writes().isBehind())
            return;
        long nowMs = context.nowMs();
        // Unless writes are held back, responses may be so small that two round trips to a distant member look slow.
        long minLagMs = context
                .withAllowance(context.limits().quickLagMs() * (context.window().isSaturated() ? 1 : 2));
        for (ReplicaProgress member : followers.members()) {
            for (ReplicaProgress other : followers.members()) {
                if (lagMs(member, nowMs) > minLagMs && outdoes(other, member, nowMs))
                    context.links().markDelaying(member.brokerId(), other.brokerId(), nowMs);
            }
        }
    }

    /**
     * Lanes and shards share a link, so a small response that has queued behind large ones makes a healthy member seem
     * slow for a long time. So the faster member must also have less than half the lag.
     */
    private boolean outdoes(ReplicaProgress other, ReplicaProgress member, long nowMs) {
        return 2 * lagMs(other, nowMs) < lagMs(member, nowMs)
                && member.speed().isSlowBeside(other.speed(), nowMs);
    }

    // ---- joining

    /** Returns the ISR with the followers that may join, and have everything below an offset. */
    BrokerIds withJoiners(BrokerIds isr, long minOffset) {
        BrokerIds joined = isr;
        for (ReplicaProgress follower : followers.all()) {
            if (!isr.contains(follower.brokerId()) && follower.logEndOffset() >= minOffset
                    && mayJoin(follower))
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
                && (!context.links().isSlow(follower.brokerId(), context.nowMs())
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
