package io.tidemark.replication.partition;

import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.IncomingWrite;
import io.tidemark.replication.flow.WriteGate;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.PartitionRole.Offline;
import io.tidemark.replication.partition.PartitionRole.Settling;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
import io.tidemark.replication.replica.LogTrimming;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The role that a replica has now. It makes the transitions that registrations and failures of the disk cause, which
 * the package documentation draws, and passes the events of the log to the role. Owned by the shard.
 */
final class CurrentRole implements LogJobs.Owner, WriteGate.GatedReplica {
    private static final Logger LOG = LoggerFactory.getLogger(CurrentRole.class);
    private static final int APPLIED = 0;

    private final ReplicaContext context;
    private final LocalReplica local;
    private final ReplicaTraffic traffic;
    private final PendingRequests pending;
    private final LogTrimming trimming;
    private final BooleanSupplier isLogHeld;
    private final Predicate<PartitionRegistration> mayLead;
    private final Runnable onReadyToFetch;

    /**
     * Invariant: a leader's log is never truncated. The leader must end first, and answer its writers. No other role
     * follows {@link Offline}.
     */
    private PartitionRole role = Settling.INSTANCE;

    /** The leader epoch in which it last led or followed. Invariant: it never decreases. */
    private int leaderEpoch;

    private @Nullable PartitionRegistration newest;
    private int newestMinInsync = APPLIED;
    private Runnable listener = () -> {};
    private boolean inTurn;

    /**
     * @param isLogHeld whether a job truncates or replaces the log now
     * @param mayLead whether the log is ready for a leader; if not, {@link #applyNewest} is called when it may be
     * @param onReadyToFetch runs when the replica follows and may fetch
     */
    CurrentRole(ReplicaContext context, LocalReplica local, ReplicaTraffic traffic, PendingFetches fetches,
            BooleanSupplier isLogHeld, Predicate<PartitionRegistration> mayLead, Runnable onReadyToFetch) {
        this.context = context;
        this.local = local;
        this.traffic = traffic;
        this.pending = new PendingRequests(fetches, new PendingProduces(), new PendingDeletes(),
                new WriteGate(context.isr().window(), this));
        this.trimming = new LogTrimming(context.jobs(), local, fetches::wake, this::goOffline, this::flushed,
                this::applyRetention);
        this.isLogHeld = isLogHeld;
        this.mayLead = mayLead;
        this.onReadyToFetch = onReadyToFetch;
    }

    PartitionRole get() {
        return role;
    }

    @Override
    public boolean isOffline() {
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

    /** Records a registration, unless it is older than the known one, and applies it unless the log is held. */
    void assign(PartitionRegistration next) {
        if (isOffline() || !next.isLaterThan(registration()))
            return;
        newest = next;
        if (!isLogHeld.getAsBoolean())
            guarded(() -> apply(next));
    }

    /**
     * As {@link #assign(PartitionRegistration)}, with the {@code min.insync.replicas} of the same image. Until the role
     * has both, the higher value counts: the ISR of one image and the lower value of the other could commit records
     * without an eligible leader replica.
     */
    void assign(PartitionRegistration next, int minInsync) {
        newestMinInsync = minInsync;
        local.setMinInsyncReplicas(Math.max(minInsync, local.minInsyncReplicas(Integer.MAX_VALUE)));
        assign(next);
        if (!isLogHeld.getAsBoolean())
            applyMinInsync();
    }

    private void applyMinInsync() {
        if (newestMinInsync == APPLIED)
            return;
        local.setMinInsyncReplicas(newestMinInsync);
        newestMinInsync = APPLIED;
        if (role instanceof Leader leader)
            guarded(leader::reconfigured);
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
        applyMinInsync();
    }

    private void apply(PartitionRegistration next) {
        boolean leads = next.isLedBy(context.brokerId());
        if (role instanceof Leader leader && leads && leader.leaderEpoch() == next.leaderEpoch()) {
            leader.update(next);
        } else if (role instanceof Follower follower && !leads
                && follower.leaderEpoch() == next.leaderEpoch()) {
            follower.update(next);
            LossReporting.onRegistration(context, local, next);
            notifyIfReady(follower);
        } else {
            if (leads)
                lead(next);
            else
                follow(next);
            pending.fetches().wake();
        }
    }

    private void lead(PartitionRegistration next) {
        leave();
        if (isOffline())
            return;
        if (local.log().latestEpoch() > next.leaderEpoch()) {
            LOG.error("{} has records of epoch {}, and cannot become leader in epoch {}", local.id(),
                    local.log().latestEpoch(), next.leaderEpoch());
            end(Errors.KAFKA_STORAGE_ERROR);
            return;
        }
        if (!mayLead.test(next)) {
            LOG.debug("{} cannot lead before its log is cut or checked against remote storage: {}",
                    local.id(), next);
            pending.failWrites(Errors.NOT_LEADER_OR_FOLLOWER);
            listener.run();
            return;
        }
        beginLeading(next);
    }

    private void beginLeading(PartitionRegistration next) {
        enterEpoch("leader", next);
        if (next.isReadOnly())
            local.log().removeEmptyEpochs();
        else
            local.log().beginEpoch(next.leaderEpoch());
        if (next.isPromoted())
            MirrorTransitions.takeOver(local, next.leaderEpoch(), context.clock().wallMs());
        Leader leader = new Leader(context, local, traffic, trimming, pending, next, this::applyRetention);
        role = leader;
        leader.begin();
        listener.run();
    }

    private void follow(PartitionRegistration next) {
        leave();
        pending.failWrites(Errors.NOT_LEADER_OR_FOLLOWER);
        if (isOffline())
            return;
        enterEpoch("follower", next);
        Follower follower = new Follower(context.brokerId(), local, pending.fetches(), trimming, next);
        role = follower;
        listener.run();
        notifyIfReady(follower);
    }

    private void enterEpoch(String as, PartitionRegistration next) {
        if (next.leaderEpoch() < leaderEpoch)
            throw local.fault("went back from leader epoch " + leaderEpoch + " to " + next);
        leaderEpoch = next.leaderEpoch();
        LossReporting.onRegistration(context, local, next);
        if (LOG.isDebugEnabled())
            LOG.debug("{} becomes {} with log end offset {} and high watermark {}: {}", local.id(), as,
                    local.log().logEndOffset(), local.log().highWatermark(), next);
    }

    /** Writes staged batches and leaves the role. Pending requests are kept. A response may end the replica meanwhile. */
    private void leave() {
        if (role instanceof Leader leader)
            leader.end();
        if (role instanceof Follower follower && !local.log().isOffline())
            follower.endTurn();
        if (!isOffline())
            role = Settling.INSTANCE;
    }

    /** Leaves the role, because the log is about to be truncated, until {@link #applyNewest}. */
    void settle() {
        if (role instanceof Leader)
            throw local.fault("is truncated while it leads in epoch " + leaderEpoch);
        if (!isOffline())
            role = Settling.INSTANCE;
    }

    /** Applies the changes that were deferred while a move completed, or the remote storage was asked. */
    @Override
    public void resume() {
        if (isOffline())
            return;
        applyNewest();
        flushed();
        pending.fetches().wake();
    }

    // ---- writing

    boolean admit(IncomingWrite write) {
        boolean hasPassed = pending.gate().admit(write);
        if (pending.gate().isHolding() && role instanceof Leader leader)
            leader.watchHeldWrites();
        return hasPassed;
    }

    @Override
    public boolean isCommitting() {
        return role instanceof Leader leader && leader.isCommitting();
    }

    @Override
    public boolean isAwaitingTransfers() {
        return role instanceof Leader leader && leader.isAwaitingTransfers();
    }

    @Override
    public long diskDelayMs(Object connection) {
        return role instanceof Leader ? local.appendDelayMs(connection, true) : 0;
    }

    @Override
    public void chargeDisk(Object connection, int bytes) {
        if (role instanceof Leader)
            local.chargeDisk(connection, bytes);
    }

    BackpressureView backpressure() {
        return pending.gate().view();
    }

    @Override
    public void append(ProduceRequest request) {
        Errors refused = serve(now -> {
            if (!(now instanceof Leader leader))
                return Errors.NOT_LEADER_OR_FOLLOWER;
            leader.append(request);
            joinTurn();
            return Errors.NONE;
        }, error -> error);
        if (refused != Errors.NONE)
            request.refuse(ProduceResult.failed(refused));
    }

    /** Has {@link #endTurn} called at the end of this turn, because batches are staged. */
    void joinTurn() {
        if (inTurn)
            return;
        inTurn = true;
        context.turnWrites().add(this);
    }

    @Override
    public void endTurn() {
        inTurn = false;
        guarded(() -> {
            if (role instanceof Leader leader)
                leader.endTurn();
            if (role instanceof Follower follower) {
                follower.endTurn();
                notifyIfReady(follower);
            }
        });
    }

    // ---- other events

    /** Called when more of the log or a later log start offset has become durable, or the attempt has failed. */
    void flushed() {
        if (trimming.awaitsFlush())
            applyRetention();
        if (local.log().isOffline())
            guarded(local.log()::write);
        else if (role instanceof Leader leader)
            leader.flushed();
        else if (role instanceof Follower follower)
            notifyIfReady(follower);
    }

    @Override
    public void repaired() {
        pending.fetches().wake();
    }

    /** Called when the replica's throttle has changed. */
    void throttleChanged() {
        pending.fetches().wake();
        if (role instanceof Follower follower)
            notifyIfReady(follower);
    }

    private void notifyIfReady(Follower follower) {
        if (follower.isReceptive())
            onReadyToFetch.run();
    }

    /** Removes expired segments and producers, unless the replica has no role or the log is held. */
    void applyRetention() {
        if ((role instanceof Leader || role instanceof Follower) && !isLogHeld.getAsBoolean())
            guarded(() -> trimming.applyRetention(role instanceof Leader));
    }

    /** Ends the replica if its directory has failed. A leader checks its followers; returns whether one is behind. */
    boolean checkLag(boolean wasStalled) {
        guarded(() -> {
            if (isOffline() || isLogHeld.getAsBoolean())
                return;
            if (local.log().isOffline())
                local.log().write();
            if (role instanceof Leader leader)
                leader.checkLag(wasStalled);
        });
        return role instanceof Leader leader && leader.isAnyBehind();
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
        LOG.debug("{} has ended; its requests fail with {}", local.id(), error);
        local.releaseBacklog();
        pending.failWrites(error);
        listener.run();
        pending.fetches().wake();
    }

    @Override
    public void goOffline(LogOfflineException cause) {
        if (isOffline())
            return;
        LOG.error("{} is offline: {}", local.id(), cause.getMessage());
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
