package io.tidemark.replication.partition;

import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Lets a replica leave its shard, so that a new {@link Partition} continues on another one in the same leader epoch. It
 * leaves only when it has no state that would be missed: all records are committed, no request waits, no ISR proposal is
 * unsettled, and no job uses the log. Followers report their progress again, and the state of features goes along
 * ({@link ReplicaShard}). Owned by the shard.
 */
public final class ReplicaDeparture {
    private final LocalReplica local;
    private final CurrentRole role;
    private final LogJobs jobs;
    private @Nullable ReplicaShard companions;
    private int pins;
    private int writes;
    private boolean isLeaving;
    private boolean hasDeparted;

    ReplicaDeparture(LocalReplica local, CurrentRole role, LogJobs jobs) {
        this.local = local;
        this.role = role;
        this.jobs = jobs;
    }

    ReplicaShard companionsOf(Partition replica) {
        if (companions == null)
            companions = new ReplicaShard(replica);
        return companions;
    }

    /** Takes over the companions of the replica that has departed from another shard. */
    void continueFrom(DetachedReplica departed, Partition replica) {
        companions = departed.companions();
        if (companions != null)
            companions.arrive(replica);
    }

    /** Keeps the replica on this shard until {@link #unpin}, because a job of a feature reads its log. */
    public void pin() {
        pins++;
    }

    public void unpin() {
        pins--;
    }

    /** Counts a client's write that has reached the shard. It may wait in any stage before its append. */
    public void writeArrived() {
        writes++;
    }

    public void writeAnswered() {
        writes--;
    }

    /** Sets whether a migration waits until the replica {@link #isReady}. */
    public void setLeaving(boolean isWanted) {
        isLeaving = isWanted;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    /** Returns whether it can leave soon if no more writes arrive. */
    public boolean isPossible() {
        boolean isSteady = role.get() instanceof Leader leader ? leader.isSteady()
                : role.get() instanceof Follower;
        return isSteady && pins == 0 && isLogFree();
    }

    /** An empty log is left alone: with remote storage, it may still have to find out where it begins. */
    private boolean isLogFree() {
        PartitionLog log = local.log();
        boolean mayFlushLong = local.isFlushing() && !local.isSynced();
        return jobs.isIdle() && !mayFlushLong && !log.isOffline() && log.logEndOffset() > 0;
    }

    /** Returns whether it can leave now. */
    public boolean isReady() {
        return isPossible() && writes == 0 && role.isDrained() && !local.isFlushing() && !local.isCommitting()
                && (companions == null || companions.isIdle());
    }

    /** Returns whether the log belongs to another {@link Partition} now, and must not be read through this one. */
    public boolean hasDeparted() {
        return hasDeparted;
    }

    /** Ends a replica that {@link #isReady}. Returns null if its disk fails meanwhile. */
    @Nullable
    DetachedReplica depart() {
        if (!isReady())
            throw new IllegalStateException(local.id() + " is not ready to leave its shard");
        PartitionLog log = local.log();
        DetachedReplica replica = new DetachedReplica(log, local.directory(),
                Objects.requireNonNull(role.registration()),
                role.get() instanceof Leader leader ? leader.tiering().state() : null,
                role.get() instanceof Follower follower ? follower.leaderHighWatermark()
                        : Follower.UNREPORTED,
                companions);
        if (companions != null)
            companions.leave();
        jobs.stop(false, () -> hasDeparted = true);
        if (!hasDeparted)
            throw new IllegalStateException("a job still uses the log of " + local.id());
        role.end(Errors.NOT_LEADER_OR_FOLLOWER);
        try {
            log.transferTo(log.owner().forTask(1));
            return replica;
        } catch (LogOfflineException e) {
            hasDeparted = false;
            role.end(e.error());
            replica.abandon();
            return null;
        }
    }
}
