package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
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
    private final Shard shard;
    private final LocalReplica local;
    private final ReplicaTraffic traffic;
    private final CurrentRole role;
    private final LogJobs jobs;
    private final TieredRestart tieredRestart;

    ReplicaFetching(Shard shard, LocalReplica local, ReplicaTraffic traffic, CurrentRole role, LogJobs jobs,
            TieredRestart tieredRestart) {
        this.shard = shard;
        this.local = local;
        this.traffic = traffic;
        this.role = role;
        this.jobs = jobs;
        this.tieredRestart = tieredRestart;
    }

    /** Returns the next position to fetch, or null until {@link FetchSchedule#readyToFetch} is called. */
    public @Nullable FetchPosition nextFetch() {
        shard.requireOwner(local.id());
        return role.get() instanceof Follower follower && !local.log().isOffline() && !jobs.isLogHeld()
                ? follower.nextFetch()
                : null;
    }

    /** As {@link #nextFetch}, after writing the batches of an earlier response in this turn. */
    public @Nullable FetchPosition writeStaged() {
        shard.requireOwner(local.id());
        if (role.get() instanceof Follower follower)
            role.guarded(follower::endTurn);
        return nextFetch();
    }

    /** Returns for how many milliseconds its disk or the throttle suspends its fetches, or 0. */
    public long throttledMs() {
        if (!(role.get() instanceof Follower follower))
            return 0;
        if (!follower.hasRoom())
            return Follower.ROOM_CHECK_MS;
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
        shard.requireOwner(local.id());
        traffic.receivedFromLeader(response.records().remaining());
        // Followers get twice a client's rate, so that they can catch up.
        if (role.get() instanceof Follower follower)
            local.chargeDisk(follower.diskWriter(), response.records().remaining() / 2);
        return role.serve(now -> now instanceof Follower follower && !jobs.isLogHeld()
                && step(follower, follower.fetched(position, response)), _ -> false);
    }

    private boolean step(Follower follower, FollowerStep step) {
        switch (step) {
            case FollowerStep.Continue _ -> {
                return follower.isReady();
            }
            case FollowerStep.Write _ -> role.joinTurn();
            case FollowerStep.TruncateTo(long offset) -> {
                role.settle();
                jobs.truncateTo(offset, role::applyNewest);
            }
            case FollowerStep.RestartAt(long offset, LeaderResponse response) -> {
                role.settle();
                jobs.restartAt(offset, null, () -> restarted(follower.leaderEpoch(), response));
            }
            case FollowerStep.RestartFromStore(long leaderStart) ->
                tieredRestart.follow(follower, leaderStart);
        }
        return false;
    }

    /** Appends the response that caused the restart, unless the leader epoch has changed meanwhile. */
    private void restarted(int leaderEpoch, @Nullable LeaderResponse response) {
        role.applyNewest();
        if (response != null && role.get() instanceof Follower next && next.leaderEpoch() == leaderEpoch)
            role.guarded(() -> step(next, next.append(response)));
    }
}
