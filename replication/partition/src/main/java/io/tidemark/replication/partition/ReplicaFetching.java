package io.tidemark.replication.partition;

import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.LeaderResponse;
import org.jspecify.annotations.Nullable;

/**
 * Connects a replica's fetcher with its {@link Follower}, and carries out each {@link FollowerStep}. It outlasts the
 * roles, since a truncation ends one follower and continues with the next. Owned by the shard.
 */
public final class ReplicaFetching {
    private final LocalReplica local;
    private final ReplicaTraffic traffic;
    private final Partition replica;
    private final LogJobs jobs;
    private final TieredRestart tieredRestart;
    private final LossReporting losses;

    ReplicaFetching(Partition replica, LocalReplica local, ReplicaTraffic traffic, LogJobs jobs,
            TieredRestart tieredRestart) {
        this.local = local;
        this.traffic = traffic;
        this.replica = replica;
        this.jobs = jobs;
        this.tieredRestart = tieredRestart;
        losses = new LossReporting(local);
    }

    /**
     * Returns the position at the end of the log, once all of the log counts as replicated. Otherwise returns null until
     * {@link FetchSchedule#readyToFetch} is called.
     */
    public @Nullable FetchPosition nextFetch() {
        Follower follower = follower();
        return follower != null && follower.isReady() ? follower.logEnd() : null;
    }

    /**
     * As {@link #nextFetch}, but while a flush runs it returns the position after the flushed records. Only a leader that
     * continues after the records that it has sent may get that position, since any other would send them again.
     */
    public @Nullable FetchPosition replicated() {
        Follower follower = follower();
        return follower == null ? null : follower.replicated();
    }

    /** Writes the batches of an earlier response in this turn, and returns the position that the next must continue. */
    public @Nullable FetchPosition writeStaged() {
        replica.shard().requireOwner(local.id());
        if (replica.role() instanceof Follower follower)
            replica.guarded(follower::endTurn);
        Follower follower = follower();
        return follower == null ? null : follower.logEnd();
    }

    /** Returns the follower, unless the replica has another role or its log cannot be used now. */
    private @Nullable Follower follower() {
        replica.shard().requireOwner(local.id());
        return replica.role() instanceof Follower follower && !local.log().isOffline() && !jobs.isLogHeld()
                ? follower
                : null;
    }

    /** Returns for how many milliseconds its disk or the throttle suspends its fetches of records, or 0. */
    public long throttledMs() {
        if (!(replica.role() instanceof Follower follower) || !follower.hasRoom())
            return 0;
        return Math.max(local.appendDelayMs(follower.diskWriter(), false),
                follower.isBehind() ? traffic.throttle().fetchDelayMs() : 0);
    }

    /**
     * Handles a fetch response of the leader. One that does not match the replica's current position is ignored.
     *
     * @return whether the fetcher may fetch again at once. Otherwise {@link FetchSchedule#readyToFetch} is called
     *     later, or, after an error, the fetcher retries after a backoff
     */
    public boolean fetched(FetchPosition position, LeaderResponse response) {
        replica.shard().requireOwner(local.id());
        traffic.receivedFromLeader(response.records().remaining());
        // Followers get twice a client's rate, so that they can catch up.
        if (replica.role() instanceof Follower follower)
            local.chargeDisk(follower.diskWriter(), response.records().remaining() / 2);
        return replica.serve(now -> now instanceof Follower follower && !jobs.isLogHeld()
                && apply(follower, position, response), _ -> false);
    }

    private boolean apply(Follower follower, FetchPosition position, LeaderResponse response) {
        losses.onResponse(position, response);
        return step(follower, follower.fetched(position, response));
    }

    private boolean step(Follower follower, FollowerStep step) {
        switch (step) {
            case FollowerStep.Continue _ -> {
                return follower.isReady();
            }
            case FollowerStep.Write _ -> replica.joinTurn();
            case FollowerStep.TruncateTo(long offset) -> {
                losses.onTruncation(follower.registration(), offset);
                replica.settle();
                jobs.truncateTo(offset, replica::applyNewest);
            }
            case FollowerStep.RestartAt(long offset, LeaderResponse response) -> {
                replica.settle();
                jobs.restartAt(offset, null, () -> restarted(follower.leaderEpoch(), response));
            }
            case FollowerStep.RestartFromStore(long leaderStart) ->
                tieredRestart.follow(follower, leaderStart);
        }
        return false;
    }

    /** Appends the response that caused the restart, unless the leader epoch has changed meanwhile. */
    private void restarted(int leaderEpoch, @Nullable LeaderResponse response) {
        replica.applyNewest();
        if (response != null && replica.role() instanceof Follower next && next.leaderEpoch() == leaderEpoch)
            replica.guarded(() -> step(next, next.append(response)));
    }
}
