package io.tidemark.replication.partition;

import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.RepairOutcome;
import io.tidemark.replication.request.DeleteListener;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.MoveProgress;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.PendingFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.Throttled;
import io.tidemark.replication.traffic.TopicTraffic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a partition on this broker: a state machine over its log, whose states are drawn in the package
 * documentation. Metadata makes it lead or follow ({@link #assign}). It handles requests of producers, consumers and
 * followers, and the fetch responses of its leader. All methods are called on the shard that owns it, and do not
 * block except for reads and writes of the page cache. When the disk fails the replica goes offline for good, and all
 * pending requests fail.
 */
public final class Partition {
    private final ReplicaContext context;
    private final LocalReplica local;
    private final PendingFetches pendingFetches;
    private final LogTrimming trimming;
    private final CurrentRole role;
    private final LogJobs jobs;
    private final TieredRestart tieredRestart;
    private boolean inTurn;

    /**
     * Creates a replica without a role; it gets one by {@link #assign}.
     *
     * @param log owned by the context's shard
     * @param minInsyncReplicas {@code min.insync.replicas}, at least 1
     */
    public Partition(ReplicaContext context, TopicIdPartition partition, PartitionLog log,
            LogDirectory directory, int minInsyncReplicas) {
        this.context = context;
        this.local = new LocalReplica(context, partition, log, directory, minInsyncReplicas, this::flushed);
        this.pendingFetches = new PendingFetches(context.limits().maxWaitingFetches());
        this.trimming = new LogTrimming(local, pendingFetches, this::goOffline, this::flushed);
        this.role = new CurrentRole(local, trimming, pendingFetches, this::notifyIfReady,
                this::applyRetention, this::mayLead);
        this.jobs = new LogJobs(local, role::isOffline,
                new MoveCallbacks(this::endTurn, this::append, this::resume, this::goOffline),
                pendingFetches::wake);
        this.tieredRestart = new TieredRestart(local, role, jobs::isLogHeld, this::truncate, this::resume);
    }

    // ---- state

    public TopicIdPartition id() {
        return local.partition;
    }

    /** Its log. Other threads than the shard may read only its offsets. */
    public PartitionLog log() {
        return local.log;
    }

    /** The newest registration from the controllers, or null before the first. */
    public @Nullable PartitionRegistration registration() {
        return role.registration();
    }

    /** Whether a job truncates or replaces the log now, so that the registration is not applied yet. */
    public boolean isLogHeld() {
        return jobs.isLogHeld();
    }

    /** The counts of its topic on this shard. */
    public TopicTraffic traffic() {
        return local.traffic;
    }

    /** Returns {@code min.insync.replicas}, but at most the number of replicas; 0 before the first registration. */
    public int minInsyncReplicas() {
        PartitionRegistration now = role.registration();
        return now == null ? 0 : local.minInsyncReplicas(now.replicas().size());
    }

    /** The progress of its followers; empty unless it leads. */
    public List<FollowerView> followers() {
        context.shard().requireOwner(this);
        return role.get() instanceof Leader leader ? leader.followers() : List.of();
    }

    public boolean isLeader() {
        return role.get() instanceof Leader;
    }

    /** Returns whether it has ended: its disk has failed, or it was removed or stopped. */
    public boolean isOffline() {
        return role.isOffline();
    }

    /** Returns whether clients may be told the high watermark ({@link OffsetQueries}). */
    public boolean isHighWatermarkKnown() {
        return switch (role.get()) {
            case Leader leader -> local.log.highWatermark() >= leader.epochStartOffset();
            case Follower _ -> true;
            case PartitionRole.Settling _ -> false;
            case PartitionRole.Offline _ -> false;
        };
    }

    PartitionRole role() {
        return role.get();
    }

    /** Sets the listener for the start (once per leader epoch) and end of leading; it must not call this object. */
    public void onLeadershipChange(Runnable listener) {
        role.onLeadershipChange(listener);
    }

    /** Returns whether a move to another log directory is about to complete. Appends are parked until it has. */
    public boolean isMoveCompleting() {
        return jobs.moving.isHolding();
    }

    /** Applies a change of the topic's configuration. */
    public void reconfigure(LogConfig config, int minInsyncReplicas) {
        context.shard().requireOwner(this);
        local.reconfigure(config, minInsyncReplicas);
        if (role.get() instanceof Leader leader)
            role.guarded(leader::reconfigured);
        pendingFetches.wake(); // switching remote storage on or off moves the log start offset
    }

    /** Sets whether its replication is throttled (KIP-73). */
    public void throttle(Throttled throttled) {
        context.shard().requireOwner(this);
        local.throttle.set(throttled);
        pendingFetches.wake();
        if (role.get() instanceof Follower follower)
            notifyIfReady(follower);
    }

    /** Returns how many bytes were appended while this replica led, since the last call. */
    public long takeAppendedBytes() {
        context.shard().requireOwner(this);
        return local.takeAppendedBytes();
    }

    // ---- metadata

    /**
     * Applies a registration from the controllers, unless it is older than the known one. It must come from an image
     * with the current broker epoch: a decision for an earlier epoch, such as to lead, assumed records that the
     * broker may have lost since.
     */
    public void assign(PartitionRegistration next) {
        context.shard().requireOwner(this);
        role.assign(next, jobs.isLogHeld());
        tieredRestart.assigned(next);
    }

    /**
     * Ends the replica because the topic was deleted or the partition was reassigned.
     *
     * @param whenReleased runs on the shard once nothing uses the log any more and it has been retired
     */
    public void remove(Runnable whenReleased) {
        end(Errors.UNKNOWN_TOPIC_OR_PARTITION, true, () -> {
            local.log.retire();
            whenReleased.run();
        });
    }

    /**
     * Ends the replica because the broker stops. Pending and later requests fail, and the caller closes the log.
     *
     * @param whenReleased runs on the shard once nothing uses the log any more
     */
    public void stop(Runnable whenReleased) {
        end(Errors.NOT_LEADER_OR_FOLLOWER, false, whenReleased);
    }

    private void end(Errors error, boolean isRemoved, Runnable whenReleased) {
        context.shard().requireOwner(this);
        role.end(error);
        jobs.stop(isRemoved, whenReleased);
    }

    private boolean mayLead(PartitionRegistration next) {
        return tieredRestart.mayLead(next);
    }

    private void goOffline(LogOfflineException cause) {
        role.goOffline(cause);
    }

    // ---- producing

    /** Appends a batch together with the others of this turn, or refuses it. */
    public void append(ProduceRequest request) {
        context.shard().requireOwner(this);
        if (jobs.moving.park(request))
            return;
        Errors refused = role.serve(now -> {
            if (!(now instanceof Leader leader))
                return Errors.NOT_LEADER_OR_FOLLOWER;
            leader.append(request);
            joinTurn();
            return Errors.NONE;
        }, error -> error);
        if (refused != Errors.NONE)
            request.refuse(ProduceResult.failed(refused));
    }

    /** Records a client's batch that was refused before it reached the partition and that will be retried. */
    public void recordRefused(ByteBuffer records) {
        if (role.get() instanceof Leader leader)
            leader.recordRefused(records);
    }

    private void joinTurn() {
        if (inTurn)
            return;
        inTurn = true;
        context.turnWrites().add(this);
    }

    /** Writes the batches that were appended in this turn; called by {@link TurnWrites}. */
    void endTurn() {
        inTurn = false;
        role.guarded(() -> {
            if (role.get() instanceof Leader leader)
                leader.endTurn();
            if (role.get() instanceof Follower follower) {
                follower.endTurn();
                notifyIfReady(follower);
            }
        });
    }

    /** Called when more of the log or a later log start offset has become durable. */
    private void flushed() {
        if (trimming.awaitsFlush())
            applyRetention();
        if (local.log.isOffline())
            role.guarded(local.log::write);
        else if (role.get() instanceof Leader leader)
            leader.flushed();
        else if (role.get() instanceof Follower follower)
            notifyIfReady(follower);
    }

    // ---- following

    /** Returns the next position to fetch, or null until {@link FetchSchedule#readyToFetch} is called. */
    public @Nullable FetchPosition nextFetch() {
        context.shard().requireOwner(this);
        return role.get() instanceof Follower follower && !local.log.isOffline() && !jobs.isLogHeld()
                ? follower.nextFetch()
                : null;
    }

    /** Returns for how many milliseconds a full disk or the throttle suspends its fetches, or 0. */
    public long throttledMs() {
        if (!(role.get() instanceof Follower follower))
            return 0;
        if (!follower.hasRoom())
            return Follower.ROOM_CHECK_MS;
        return follower.isBehind() ? local.throttle.fetchDelayMs() : 0;
    }

    /**
     * Handles a fetch response of the leader. One that does not match the replica's current position is ignored.
     *
     * @return whether the fetcher may fetch again at once. Otherwise {@link FetchSchedule#readyToFetch} is called
     *     later, or, after an error, the fetcher retries after a backoff
     */
    public boolean fetched(FetchPosition position, LeaderResponse leaderResponse) {
        context.shard().requireOwner(this);
        int bytes = leaderResponse.records().remaining();
        local.throttle.received(bytes);
        local.traffic.receivedFromLeader(bytes);
        return role.serve(now -> now instanceof Follower follower && !jobs.isLogHeld()
                && step(follower, follower.fetched(position, leaderResponse)),
                _ -> false);
    }

    private boolean step(Follower follower, FollowerStep step) {
        switch (step) {
            case FollowerStep.Continue _ -> {
                return follower.isReady();
            }
            case FollowerStep.Write _ -> joinTurn();
            case FollowerStep.TruncateTo _ -> truncate(step);
            case FollowerStep.RestartAt _ -> truncate(step);
            case FollowerStep.RestartFromStore(long leaderStart) ->
                tieredRestart.follow(follower, leaderStart);
        }
        return false;
    }

    private void truncate(FollowerStep step) {
        int leaderEpoch = role.get() instanceof Follower follower ? follower.leaderEpoch() : -1;
        LeaderResponse appendThen = step instanceof FollowerStep.RestartAt restart ? restart.response()
                : null;
        role.settle();
        jobs.truncate(step, () -> role.guarded(() -> {
            role.applyNewest();
            if (appendThen != null && role.get() instanceof Follower next
                    && next.leaderEpoch() == leaderEpoch)
                step(next, next.append(appendThen));
        }));
    }

    private void notifyIfReady(Follower follower) {
        if (follower.isReady())
            context.fetches().readyToFetch(this);
    }

    // ---- reading

    /** Serves a new fetch. A follower's fetch also updates its progress. */
    public FetchedPartition fetch(PartitionFetch fetch, boolean atLeastOneBatch) {
        context.shard().requireOwner(this);
        FetchedPartition fetched = role.serve(
                now -> PartitionReads.serve(local, now, fetch, atLeastOneBatch, true),
                FetchedPartition::failed);
        local.traffic.fetched(fetched.error());
        return fetched;
    }

    /** Reads again for a pending fetch. */
    public FetchedPartition fetchAgain(PartitionFetch fetch, boolean atLeastOneBatch) {
        context.shard().requireOwner(this);
        return role.serve(now -> PartitionReads.serve(local, now, fetch, atLeastOneBatch, false),
                FetchedPartition::failed);
    }

    /**
     * Repairs a damage that a reader of {@link #log} has met, for example a coordinator that loads its state.
     *
     * @param listener called once, on the shard; after {@link RepairOutcome#UNAVAILABLE} the reader tries again later
     */
    public void repair(Damage damage, Consumer<RepairOutcome> listener) {
        context.shard().requireOwner(this);
        local.repair.repair(damage, listener);
    }

    /** Called when records that a fetch found are sent, to account for them. */
    public void sent(FetchReader reader, int bytes) {
        switch (reader) {
            case FetchReader.Consumer _ -> local.traffic.sentToConsumer(bytes);
            case FetchReader.Follower _ -> {
                local.throttle.sent(bytes);
                local.traffic.sentToFollower(bytes);
            }
            case FetchReader.Repair _ -> {
                // Repairs are rare, and neither consumers nor replication.
            }
        }
    }

    /**
     * Registers a pending fetch, which is woken when there may be more to read.
     *
     * @return false if the limit of pending fetches is reached: the fetch must be answered with what there is
     */
    public boolean addPendingFetch(PendingFetch pendingFetch) {
        context.shard().requireOwner(this);
        return pendingFetches.add(pendingFetch);
    }

    /** Removes a pending fetch. */
    public void removePendingFetch(PendingFetch pendingFetch) {
        pendingFetches.remove(pendingFetch);
    }

    /** Looks up an offset (ListOffsets). The search may be unfinished: see {@link FoundOffset#isSearchUnfinished}. */
    public FoundOffset findOffset(OffsetQuery query) {
        context.shard().requireOwner(this);
        return role.serve(now -> jobs.isLogHeld() ? FoundOffset.failed(Errors.NOT_LEADER_OR_FOLLOWER)
                : OffsetQueries.find(local, now, query), FoundOffset::failed);
    }

    /** Returns the end offset of a leader epoch in this log (OffsetForLeaderEpoch). */
    public FoundEpochEnd findEpochEnd(int currentLeaderEpoch, int leaderEpoch) {
        context.shard().requireOwner(this);
        return role.serve(now -> OffsetQueries.findEpochEnd(local.log, now, currentLeaderEpoch, leaderEpoch),
                FoundEpochEnd::failed);
    }

    // ---- deleting records

    /** Deletes the records below {@code offset}, or with -1 below the high watermark, on all replicas. */
    public void deleteRecords(long offset, int timeoutMs, DeleteListener listener) {
        context.shard().requireOwner(this);
        Errors refused = role.serve(now -> now instanceof Leader leader && !jobs.isLogHeld()
                ? leader.delete(offset, timeoutMs, listener, trimming)
                : Errors.NOT_LEADER_OR_FOLLOWER, error -> error);
        if (refused != Errors.NONE)
            listener.answered(refused, -1);
    }

    /** Removes expired segments and producers as configured; called periodically. */
    public void applyRetention() {
        context.shard().requireOwner(this);
        boolean hasLog = role.get() instanceof Leader || role.get() instanceof Follower;
        if (hasLog && !jobs.isLogHeld())
            role.guarded(() -> trimming.applyRetention(isLeader()));
    }

    /** The part of its log that is in remote storage; null unless it leads. */
    public @Nullable LeaderTiering tiering() {
        context.shard().requireOwner(this);
        return role.get() instanceof Leader leader ? leader.tiering() : null;
    }

    /** The compaction of its log. */
    public ReplicaCleaning cleaning() {
        return jobs.cleaning;
    }

    /** The scrub of its log. */
    public ReplicaScrubbing scrubbing() {
        return jobs.scrubbing;
    }

    // ---- moving to another log directory

    /** Starts a move to another log directory; if it is the current one, a running move is cancelled. */
    public void moveTo(LogStore store, BackgroundCopyThrottle backgroundCopyThrottle, LogDirectory target) {
        context.shard().requireOwner(this);
        jobs.move(store, backgroundCopyThrottle, target);
    }

    /** The progress of its move, or null if it does not move. */
    public @Nullable MoveProgress move() {
        context.shard().requireOwner(this);
        return jobs.moving.moveProgress();
    }

    /** Applies the changes that were deferred while a move completed, or the remote storage was asked. */
    private void resume() {
        if (role.isOffline())
            return;
        role.applyNewest();
        flushed();
        pendingFetches.wake();
    }

    // ---- periodic checks

    /**
     * Checks for followers that lag and must leave the ISR, and for a failure of the log's directory.
     *
     * @param wasStalled whether this broker was stalled since the last call, and cannot tell which followers lag
     * @return whether this replica leads, and another one is not in the ISR or is behind
     */
    public boolean checkLag(boolean wasStalled) {
        context.shard().requireOwner(this);
        role.guarded(() -> {
            if (role.isOffline() || jobs.isLogHeld())
                return;
            if (local.log.isOffline())
                local.log.write();
            if (role.get() instanceof Leader leader)
                leader.checkLag(wasStalled);
        });
        return role.get() instanceof Leader leader && leader.isAnyBehind();
    }

    @Override
    public String toString() {
        return id() + " on broker " + context.brokerId();
    }
}
