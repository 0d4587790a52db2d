package io.tidemark.replication.partition;

import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.PartitionRole.Offline;
import io.tidemark.replication.partition.PartitionRole.Settling;
import io.tidemark.replication.request.ProduceResult;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The role that a replica has now, and the transitions between roles that registrations and failures of the disk
 * cause. The package documentation draws them. Owned by the shard.
 */
final class CurrentRole {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentRole.class);

    private final LocalReplica local;
    private final LogTrimming trimming;
    private final PendingFetches pendingFetches;
    private final Consumer<Follower> onFollowing;
    private final Runnable retention;
    private final Predicate<PartitionRegistration> mayLead;
    private final PendingProduces produces = new PendingProduces();
    private final PendingDeletes deletes = new PendingDeletes();
    private PartitionRole role = Settling.INSTANCE;
    private @Nullable PartitionRegistration newest;
    private Runnable listener = () -> {};

    /**
     * @param onFollowing called after a registration has been applied to a follower, which may be ready to fetch
     * @param retention applies the retention of the log, unless that is in use by a job
     * @param mayLead whether the log is ready for a leader; if not, {@link #applyNewest} is called when it may be
     */
    CurrentRole(LocalReplica local, LogTrimming trimming, PendingFetches pendingFetches,
            Consumer<Follower> onFollowing, Runnable retention, Predicate<PartitionRegistration> mayLead) {
        this.retention = retention;
        this.mayLead = mayLead;
        this.local = local;
        this.trimming = trimming;
        this.pendingFetches = pendingFetches;
        this.onFollowing = onFollowing;
    }

    PartitionRole get() {
        return role;
    }

    boolean isOffline() {
        return role instanceof Offline;
    }

    /** The newest registration, or null before the first. */
    @Nullable
    PartitionRegistration registration() {
        return role instanceof Leader leader ? leader.registration() : newest;
    }

    /** Sets the listener for the start (once per leader epoch) and end of leading. */
    void onLeadershipChange(Runnable newListener) {
        listener = newListener;
    }

    // ---- registrations

    /**
     * Records a registration, unless it is older than the known one.
     *
     * @param isDeferred whether to apply it only at the next call of {@link #applyNewest}
     */
    void assign(PartitionRegistration next, boolean isDeferred) {
        if (isOffline() || !next.isLaterThan(registration()))
            return;
        newest = next;
        if (!isDeferred)
            guarded(() -> apply(next));
    }

    /** Applies the newest registration if the role does not have it yet. */
    void applyNewest() {
        PartitionRegistration next = newest;
        PartitionRegistration applied = switch (role) {
            case Leader leader -> leader.registration();
            case Follower follower -> follower.registration();
            case Settling _ -> null;
            case Offline _ -> next;
        };
        if (next != null && next.isLaterThan(applied))
            guarded(() -> apply(next));
    }

    private void apply(PartitionRegistration next) {
        boolean leads = next.isLedBy(local.context.brokerId());
        if (role instanceof Leader leader && leads && leader.leaderEpoch() == next.leaderEpoch()) {
            leader.update(next);
        } else if (role instanceof Follower follower && !leads
                && follower.leaderEpoch() == next.leaderEpoch()) {
            follower.update(next);
            onFollowing.accept(follower);
        } else {
            if (leads)
                lead(next);
            else
                follow(next);
            pendingFetches.wake();
        }
    }

    private void lead(PartitionRegistration next) {
        leave();
        if (local.log.latestEpoch() > next.leaderEpoch()) {
            LOG.error("{} has records of epoch {}, and cannot become leader in epoch {}", local.partition,
                    local.log.latestEpoch(), next.leaderEpoch());
            end(Errors.KAFKA_STORAGE_ERROR);
            return;
        }
        if (!mayLead.test(next)) {
            fail(Errors.NOT_LEADER_OR_FOLLOWER);
            listener.run();
            return;
        }
        Leader leader = new Leader(local, pendingFetches, produces, deletes, next,
                new LeaderTiering(local, pendingFetches, next.leaderEpoch(), retention));
        role = leader;
        leader.begin();
        listener.run();
    }

    private void follow(PartitionRegistration next) {
        leave();
        fail(Errors.NOT_LEADER_OR_FOLLOWER);
        Follower follower = new Follower(local, pendingFetches, trimming, next);
        role = follower;
        listener.run();
        onFollowing.accept(follower);
    }

    /** Writes staged batches and leaves the role. Pending requests are kept. */
    private void leave() {
        if (role instanceof Leader leader)
            leader.end();
        if (role instanceof Follower follower && !local.log.isOffline())
            follower.endTurn();
        role = Settling.INSTANCE;
    }

    /** Leaves the role of a follower whose log is about to be truncated, until {@link #applyNewest}. */
    void settle() {
        role = Settling.INSTANCE;
    }

    // ---- the end

    /** Ends the replica: pending and later requests fail with this error. */
    void end(Errors error) {
        try {
            leave();
        } catch (LogOfflineException e) {
            leave();
        }
        role = new Offline(error);
        local.setBacklog(0);
        fail(error);
        listener.run();
        pendingFetches.wake();
    }

    private void fail(Errors error) {
        produces.failAll(ProduceResult.failed(error));
        deletes.failAll(error);
    }

    /** Ends the replica because its disk has failed. */
    void goOffline(LogOfflineException cause) {
        if (isOffline())
            return;
        LOG.error("{} is offline: {}", local.partition, cause.getMessage());
        end(Errors.KAFKA_STORAGE_ERROR);
    }

    /** Runs work that uses the log, and ends the replica if the disk fails. */
    void guarded(Runnable work) {
        try {
            work.run();
        } catch (LogOfflineException e) {
            goOffline(e);
        }
    }

    /**
     * Returns the result of work that uses the log, and ends the replica if the disk fails.
     *
     * @param failed returns the result for the error of a replica that has ended
     */
    <T extends @Nullable Object> T serve(Function<PartitionRole, T> work, Function<Errors, T> failed) {
        if (role instanceof Offline(Errors error))
            return failed.apply(error);
        try {
            return work.apply(role);
        } catch (LogOfflineException e) {
            goOffline(e);
            return failed.apply(e.error());
        }
    }
}
