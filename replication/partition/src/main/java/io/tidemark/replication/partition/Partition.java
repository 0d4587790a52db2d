package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.IncomingWrite;
import io.tidemark.replication.flow.WriteGate;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.LogRetirement;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.PartitionRole.Offline;
import io.tidemark.replication.partition.PartitionRole.Settling;
import io.tidemark.replication.producer.DerivedProducerIds;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.RepairOutcome;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
import io.tidemark.replication.replica.LogTrimming;
import io.tidemark.replication.replica.ReplicaCleaning;
import io.tidemark.replication.replica.ReplicaScrubbing;
import io.tidemark.replication.request.DeleteListener;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.FoundEpochEnd;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.MoveProgress;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.PendingFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.space.Room;
import io.tidemark.replication.throttle.BackgroundCopyThrottle;
import io.tidemark.replication.throttle.ReplicaThrottle;
import io.tidemark.replication.throttle.Throttled;
import io.tidemark.replication.traffic.TopicTraffic;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica of a partition on this broker: a state machine over its log, whose states are drawn in the package
 * documentation. Metadata makes it lead or follow ({@link #assign}). It handles requests of producers, consumers and
 * followers, and the fetch responses of its leader. All methods are called on the shard that owns it, and do not
 * block except for reads of the page cache. When the disk fails the replica goes offline for good, and all
 * pending requests fail.
 */
public final class Partition {
    private static final Logger LOG = LoggerFactory.getLogger(Partition.class);

    /** Stands for a {@code min.insync.replicas} that the role has already. */
    private static final int APPLIED = 0;

    private final ReplicaContext context;
    private final LocalReplica local;
    private final ReplicaTraffic traffic;
    private final PendingRequests pending;
    private final LogTrimming trimming;
    private final LogJobs jobs;
    private final TieredRestart tieredRestart;
    private final ReplicaFetching fetching;

    /**
     * Invariant: a leader's log is never truncated. The leader must end first, and answer its writers. No other role
     * follows {@link Offline}.
     */
    private PartitionRole role = Settling.INSTANCE;

    /** The leader epoch in which it last led or followed. Invariant: it never decreases. */
    private int lastLeaderEpoch;

    private @Nullable PartitionRegistration newest;
    private int newestMinInsync = APPLIED;
    private int previousLeader = -1;
    private Runnable leadershipListener = () -> {};
    private boolean inTurn;

    /**
     * Creates a replica without a role; it gets one by {@link #assign}.
     *
     * @param originalName the name that its topic has in remote storage
     * @param log owned by the context's shard
     * @param minInsyncReplicas {@code min.insync.replicas}, at least 1
     */
    public Partition(ReplicaContext context, TopicIdPartition partition, String originalName,
            PartitionLog log, LogDirectory directory, int minInsyncReplicas) {
        this.context = context;
        PendingFetches fetches = new PendingFetches(context.limits().maxWaitingFetches());
        this.local = new LocalReplica(context.jobs(), context.repairs(), partition, originalName, log,
                directory, minInsyncReplicas, this::flushed, fetches::wake);
        this.traffic = new ReplicaTraffic(context.traffic().of(partition),
                new ReplicaThrottle(context.throttles(), partition));
        this.pending = new PendingRequests(fetches, new PendingProduces(), new PendingDeletes(),
                new WriteGate(context.isr().window(), new Gated()));
        this.trimming = new LogTrimming(context.jobs(), local, fetches::wake, this::goOffline, this::flushed,
                this::applyRetentionIfFree);
        this.jobs = new LogJobs(context.jobs(), local, new JobOwner());
        this.tieredRestart = new TieredRestart(context, local, this, jobs);
        this.fetching = new ReplicaFetching(this, local, traffic, jobs, tieredRestart);
    }

    // ---- state

    public TopicIdPartition id() {
        return local.id();
    }

    /** The shard that owns it. Safe on any thread. */
    public Shard shard() {
        return context.shard();
    }

    /** Its log. Other threads than the shard may read only its offsets. */
    public PartitionLog log() {
        return local.log();
    }

    /** The newest registration from the controllers, or null before the first. */
    public @Nullable PartitionRegistration registration() {
        return role instanceof Leader leader ? leader.registration() : newest;
    }

    /** Returns the broker that led before the current leader; negative if none did, as far as this replica has seen. */
    public int previousLeader() {
        return previousLeader;
    }

    /** Whether a job truncates or replaces the log now, so that the registration is not applied yet. */
    public boolean isLogHeld() {
        return jobs.isLogHeld();
    }

    /** The counts of its topic on this shard. */
    public TopicTraffic traffic() {
        return traffic.topic();
    }

    /** Returns {@code min.insync.replicas}, but at most the number of replicas; 0 before the first registration. */
    public int minInsyncReplicas() {
        PartitionRegistration now = registration();
        return now == null ? 0 : local.minInsyncReplicas(now.replicas().size());
    }

    /** As {@link LocalReplica#awaitsDisk}. */
    public boolean awaitsDisk() {
        return local.awaitsDisk();
    }

    /** The progress of its followers; empty unless it leads. */
    public List<FollowerView> followers() {
        context.shard().requireOwner(this);
        return role instanceof Leader leader ? leader.followers() : List.of();
    }

    public BackpressureView backpressure() {
        context.shard().requireOwner(this);
        return pending.gate().view();
    }

    public boolean isLeader() {
        return role instanceof Leader;
    }

    /**
     * Returns {@link Errors#NONE} if it leads in an epoch, or else the error for a client that knows that epoch.
     *
     * @param leaderEpoch {@link PartitionFetch#NO_EPOCH} for any
     */
    public Errors checkLeader(int leaderEpoch) {
        return role.check(leaderEpoch, true);
    }

    /** Returns whether it has ended: its disk has failed, or it was removed or stopped. */
    public boolean isOffline() {
        return role instanceof Offline;
    }

    /** Returns whether clients may be told the high watermark ({@link OffsetQueries}). */
    public boolean isHighWatermarkKnown() {
        return role instanceof Leader leader ? leader.isHighWatermarkKnown()
                : role instanceof Follower;
    }

    PartitionRole role() {
        return role;
    }

    /** Sets the listener for the start (once per leader epoch) and end of leading; it must not call this object. */
    public void onLeadershipChange(Runnable listener) {
        leadershipListener = listener;
    }

    /** Returns whether a move to another log directory is about to complete. Appends are parked until it has. */
    public boolean isMoveCompleting() {
        return jobs.moving().isHolding();
    }

    /** Applies a change of the topic's configuration. */
    public void reconfigure(LogConfig config) {
        context.shard().requireOwner(this);
        local.reconfigure(config);
        if (role instanceof Leader leader)
            guarded(leader::reconfigured);
        pending.fetches().wake(); // switching remote storage on or off moves the log start offset
    }

    /** Sets whether its replication is throttled (KIP-73). */
    public void throttle(Throttled throttled) {
        context.shard().requireOwner(this);
        traffic.throttle().set(throttled);
        pending.fetches().wake();
        if (role instanceof Follower follower)
            notifyIfReady(follower);
    }

    /** Returns how many bytes were appended while this replica led, since the last call. */
    public long takeAppendedBytes() {
        context.shard().requireOwner(this);
        return traffic.takeAppendedBytes();
    }

    // ---- changing roles

    /**
     * Applies a registration from the controllers, unless it is older than the known one. It must come from an image
     * with the current broker epoch: a decision for an earlier epoch, such as to lead, assumed records that the
     * broker may have lost since.
     */
    public void assign(PartitionRegistration next) {
        context.shard().requireOwner(this);
        assignIfLater(next);
        tieredRestart.assigned(next);
    }

    /**
     * As {@link #assign(PartitionRegistration)}, for an image that has another {@code min.insync.replicas}. Until the
     * role has both, the higher value counts: the ISR of one image and the lower value of the other could commit
     * records without an eligible leader replica.
     */
    public void assign(PartitionRegistration next, int minInsyncReplicas) {
        context.shard().requireOwner(this);
        newestMinInsync = minInsyncReplicas;
        local.setMinInsyncReplicas(Math.max(minInsyncReplicas, local.minInsyncReplicas(Integer.MAX_VALUE)));
        assignIfLater(next);
        if (!isLogHeld())
            applyMinInsync();
        tieredRestart.assigned(next);
    }

    /** Records a registration, unless it is older than the known one, and applies it unless the log is held. */
    private void assignIfLater(PartitionRegistration next) {
        PartitionRegistration known = registration();
        if (known != null && known.leaderEpoch() < next.leaderEpoch() && known.leader() != next.leader())
            previousLeader = known.leader();
        if (isOffline() || !next.isLaterThan(known))
            return;
        newest = next;
        if (!isLogHeld())
            guarded(() -> apply(next));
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
        if (!mayLead(next)) {
            LOG.debug("{} cannot lead before its log is cut or checked against remote storage: {}",
                    local.id(), next);
            pending.failWrites(Errors.NOT_LEADER_OR_FOLLOWER);
            leadershipListener.run();
            return;
        }
        beginLeading(next);
    }

    /** Returns whether the log is ready for a leader; if not, {@link #applyNewest} is called when it may be. */
    private boolean mayLead(PartitionRegistration next) {
        Mirroring mirroring = next.mirroring();
        return (mirroring == null
                || MirrorTransitions.ensureBounds(local, jobs, mirroring.bounds(), this::applyNewest))
                && tieredRestart.mayLead(next);
    }

    private void beginLeading(PartitionRegistration next) {
        enterEpoch("leader", next);
        if (next.isReadOnly())
            local.log().removeEmptyEpochs();
        else
            local.log().beginEpoch(next.leaderEpoch());
        if (next.isPromoted())
            MirrorTransitions.takeOver(local, next.leaderEpoch(), context.clock().wallMs());
        Leader leader = new Leader(context, local, traffic, trimming, pending, next,
                this::applyRetentionIfFree);
        role = leader;
        leader.begin();
        leadershipListener.run();
    }

    private void follow(PartitionRegistration next) {
        leave();
        pending.failWrites(Errors.NOT_LEADER_OR_FOLLOWER);
        if (isOffline())
            return;
        enterEpoch("follower", next);
        Follower follower = new Follower(context.brokerId(), local, pending.fetches(), trimming, next);
        role = follower;
        leadershipListener.run();
        notifyIfReady(follower);
    }

    private void enterEpoch(String as, PartitionRegistration next) {
        if (next.leaderEpoch() < lastLeaderEpoch)
            throw local.fault("went back from leader epoch " + lastLeaderEpoch + " to " + next);
        lastLeaderEpoch = next.leaderEpoch();
        LossReporting.onRegistration(context, local, next);
        if (LOG.isDebugEnabled())
            LOG.debug("{} becomes {} with log end offset {} and high watermark {}: {}", local.id(), as,
                    local.log().logEndOffset(), local.log().highWatermark(), next);
    }

    /** Writes staged batches and leaves the role. Pending requests stay. A response may end the replica meanwhile. */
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
            throw local.fault("is truncated while it leads in epoch " + lastLeaderEpoch);
        if (!isOffline())
            role = Settling.INSTANCE;
    }

    /** Applies the changes that were deferred while a move completed, or the remote storage was asked. */
    void resume() {
        if (isOffline())
            return;
        applyNewest();
        flushed();
        pending.fetches().wake();
    }

    /** Called when more of the log or a later log start offset has become durable, or the attempt has failed. */
    private void flushed() {
        if (trimming.awaitsFlush())
            applyRetentionIfFree();
        if (local.log().isOffline())
            guarded(local.log()::write);
        else if (role instanceof Leader leader)
            leader.flushed();
        else if (role instanceof Follower follower)
            notifyIfReady(follower);
    }

    private void notifyIfReady(Follower follower) {
        if (follower.isReceptive())
            context.fetches().readyToFetch(this);
    }

    // ---- the end

    /**
     * Ends the replica because the topic was deleted or the partition was reassigned.
     *
     * @param error for pending and later requests
     * @param whenReleased runs on the shard once nothing uses the log any more and it has been retired
     */
    public void remove(Errors error, Runnable whenReleased) {
        end(error, true, () -> {
            local.log().retire();
            whenReleased.run();
        });
    }

    /** As {@link #remove}, for a log that may be opened again. Writes nothing to a disk that is full. */
    public void removeKeepingLog(Runnable whenReleased) {
        end(Errors.UNKNOWN_TOPIC_OR_PARTITION, true, () -> {
            if (local.room() != Room.FOR_ALL)
                local.log().retire();
            else
                new LogRetirement(local.log()).retire();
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
        end(error);
        jobs.stop(isRemoved, whenReleased);
    }

    /** Ends the replica: pending and later requests fail with this error. */
    private void end(Errors error) {
        try {
            leave();
        } catch (LogOfflineException e) {
            leave();
        }
        role = new Offline(error);
        LOG.debug("{} has ended; its requests fail with {}", local.id(), error);
        local.releaseBacklog();
        pending.failWrites(error);
        leadershipListener.run();
        pending.fetches().wake();
    }

    private void goOffline(LogOfflineException cause) {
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

    // ---- writing

    /**
     * Returns whether the disk and the followers have room for a client's write. Otherwise it is held until they have.
     * Coordinators' records and transaction markers do not wait here.
     */
    public boolean admit(IncomingWrite write) {
        context.shard().requireOwner(this);
        boolean hasPassed = pending.gate().admit(write);
        if (pending.gate().isHolding() && role instanceof Leader leader)
            leader.watchHeldWrites();
        return hasPassed;
    }

    /** Appends a batch together with the others of this turn, or refuses it. */
    public void append(ProduceRequest request) {
        context.shard().requireOwner(this);
        if (isMoveCompleting())
            jobs.moving().park(request);
        else
            appendNow(request);
    }

    private void appendNow(ProduceRequest request) {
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

    void endTurn() {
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

    /** Returns the refusal of a client's batch if this leader is read-only or has no memory for its producer. */
    public @Nullable ProduceResult precheck(ByteBuffer records) {
        return role instanceof Leader leader ? leader.appends().precheck(records) : null;
    }

    /** Records a client's batch that was refused before it reached the partition and that will be retried. */
    public void recordRefused(ByteBuffer records) {
        if (role instanceof Leader leader)
            leader.appends().recordRefused(records);
    }

    /** The side of this replica that its fetcher uses while it follows. */
    public ReplicaFetching fetching() {
        return fetching;
    }

    /** The side of this replica that its mirror uses; null unless it leads a read-only partition. */
    public @Nullable LeaderMirroring mirroring() {
        return role instanceof Leader leader && leader.registration().isReadOnly()
                ? new LeaderMirroring(this, local, leader) : null;
    }

    // ---- reading

    /** Serves a new fetch. A follower's fetch also updates its progress. */
    public FetchedPartition fetch(PartitionFetch fetch, boolean atLeastOneBatch) {
        context.shard().requireOwner(this);
        FetchedPartition fetched = read(fetch, atLeastOneBatch, true);
        traffic.topic().fetched(fetched.error());
        return fetched;
    }

    /** Reads again for a pending fetch. */
    public FetchedPartition fetchAgain(PartitionFetch fetch, boolean atLeastOneBatch) {
        context.shard().requireOwner(this);
        return read(fetch, atLeastOneBatch, false);
    }

    /** As {@link #serve}, without the closure: each replicated record is followed by several reads. */
    private FetchedPartition read(PartitionFetch fetch, boolean atLeastOneBatch, boolean isNew) {
        if (role instanceof Offline(Errors error))
            return FetchedPartition.failed(error);
        try {
            return PartitionReads.serve(local, role, fetch, atLeastOneBatch, isNew);
        } catch (LogOfflineException e) {
            goOffline(e);
            return FetchedPartition.failed(e.error());
        }
    }

    /**
     * Repairs a damage that a reader of {@link #log} has met, for example a coordinator that loads its state.
     *
     * @param listener called once, on the shard; after {@link RepairOutcome#UNAVAILABLE} the reader tries again later
     */
    public void repair(Damage damage, Consumer<RepairOutcome> listener) {
        context.shard().requireOwner(this);
        jobs.repair(damage, listener);
    }

    /** Called when records that a fetch found are sent, to account for them. */
    public void sent(FetchReader reader, int bytes) {
        traffic.sent(reader, bytes);
    }

    /** Called when records that were counted as {@link #sent} did not fit into their response. */
    public void withheld(FetchReader reader, int bytes) {
        traffic.withheld(reader, bytes);
        if (reader instanceof FetchReader.Follower follower && role instanceof Leader leader)
            leader.passedOver(follower.brokerId());
    }

    /**
     * Called when a follower is sent records, to measure how fast it copies.
     *
     * @param offset where the records begin
     * @param bytes the records of this partition
     * @param responseBytes the records of all partitions of the shard in that response, and in those in flight before it
     * @param requestedBytes the most that it would have taken of this partition in those responses
     */
    public void sentToFollower(int brokerId, long offset, int bytes, int responseBytes, int requestedBytes) {
        if (role instanceof Leader leader)
            leader.sent(brokerId, offset, bytes, responseBytes, requestedBytes);
    }

    /**
     * Registers a pending fetch, which is woken when there may be more to read.
     *
     * @return false if the limit of pending fetches is reached: the fetch must be answered with what there is
     */
    public boolean addPendingFetch(PendingFetch pendingFetch) {
        context.shard().requireOwner(this);
        return pending.fetches().add(pendingFetch);
    }

    public void removePendingFetch(PendingFetch pendingFetch) {
        pending.fetches().remove(pendingFetch);
    }

    /** Looks up an offset (ListOffsets). The search may be unfinished: see {@link FoundOffset#isSearchUnfinished}. */
    public FoundOffset findOffset(OffsetQuery query) {
        context.shard().requireOwner(this);
        return serve(now -> isLogHeld() ? FoundOffset.failed(Errors.NOT_LEADER_OR_FOLLOWER)
                : OffsetQueries.find(local, now, query), FoundOffset::failed);
    }

    /** Returns the end offset of a leader epoch in this log (OffsetForLeaderEpoch). */
    public FoundEpochEnd findEpochEnd(int currentLeaderEpoch, int leaderEpoch) {
        context.shard().requireOwner(this);
        return serve(now -> OffsetQueries.findEpochEnd(local.log(), now, currentLeaderEpoch, leaderEpoch),
                FoundEpochEnd::failed);
    }

    /**
     * As {@link #findEpochEnd}, for a consumer: where compaction has left the end open, it is the latest possible one.
     * The error is OFFSET_NOT_AVAILABLE while that is being read from the disk.
     */
    public FoundEpochEnd findLatestEpochEnd(int currentLeaderEpoch, int leaderEpoch) {
        FoundEpochEnd earliest = findEpochEnd(currentLeaderEpoch, leaderEpoch);
        if (earliest.error() == Errors.NONE && isLogHeld())
            return FoundEpochEnd.failed(Errors.OFFSET_NOT_AVAILABLE);
        return serve(_ -> OffsetQueries.afterGap(local, earliest), FoundEpochEnd::failed);
    }

    /**
     * Passes the state of all known producers to {@code sink}, in the order of their ids (DescribeProducers).
     *
     * @param room how many more producers the response may have; shared by the partitions of a request
     * @return {@link Errors#NONE}, POLICY_VIOLATION if they do not fit, or the error if they cannot be read
     */
    public Errors describeProducers(AtomicInteger room, Consumer<ProducerState> sink) {
        Errors error = role.check(PartitionFetch.NO_EPOCH, false);
        if (error != Errors.NONE)
            return error;
        int count = local.log().producerCount() - local.log().keyCount();
        if (room.getAndUpdate(left -> left < count ? left : left - count) < count)
            return Errors.POLICY_VIOLATION;
        local.log().expireProducers(); // The next sweep may be minutes away.
        local.log().forEachProducer(each -> {
            if (!DerivedProducerIds.isKey(each.producerId()) || each.hasOpenTransaction())
                sink.accept(each);
        });
        return Errors.NONE;
    }

    // ---- deleting records

    /** Deletes the records below {@code offset}, or with -1 below the high watermark, on all replicas. */
    public void deleteRecords(long offset, int timeoutMs, DeleteListener listener) {
        context.shard().requireOwner(this);
        Errors refused = serve(now -> now instanceof Leader leader && !isLogHeld()
                ? leader.delete(offset, timeoutMs, listener)
                : Errors.NOT_LEADER_OR_FOLLOWER, error -> error);
        if (refused != Errors.NONE)
            listener.answered(refused, -1);
    }

    /** Removes expired segments and producers as configured; called periodically. */
    public void applyRetention() {
        context.shard().requireOwner(this);
        applyRetentionIfFree();
    }

    /** Removes expired segments and producers, unless the replica has no role or the log is held. */
    private void applyRetentionIfFree() {
        if ((role instanceof Leader || role instanceof Follower) && !isLogHeld())
            guarded(() -> trimming.applyRetention(role instanceof Leader));
    }

    /** The part of its log that is in remote storage; null unless it leads. */
    public @Nullable LeaderTiering tiering() {
        context.shard().requireOwner(this);
        return role instanceof Leader leader ? leader.tiering() : null;
    }

    // ---- background work

    /** The compaction of its log. */
    public ReplicaCleaning cleaning() {
        return jobs.cleaning();
    }

    /** The scrub of its log. */
    public ReplicaScrubbing scrubbing() {
        return jobs.scrubbing();
    }

    /** Starts a move to another log directory; if it is the current one, a running move is cancelled. */
    public void moveTo(LogStore store, BackgroundCopyThrottle backgroundCopyThrottle, LogDirectory target) {
        context.shard().requireOwner(this);
        jobs.moveTo(store, backgroundCopyThrottle, target);
    }

    /** The progress of its move, or null if it does not move. */
    public @Nullable MoveProgress move() {
        context.shard().requireOwner(this);
        return jobs.moving().progress();
    }

    /**
     * Checks for followers that lag and must leave the ISR, and for a failure of the log's directory.
     *
     * @param wasStalled whether this broker was stalled since the last call, and cannot tell which followers lag
     * @return whether this replica leads, and another one is not in the ISR or is behind
     */
    public boolean checkLag(boolean wasStalled) {
        context.shard().requireOwner(this);
        if (!isOffline() && !isLogHeld()) {
            if (local.log().isOffline())
                guarded(local.log()::write);
            if (role instanceof Leader leader)
                guarded(() -> leader.checkLag(wasStalled));
        }
        return role instanceof Leader leader && leader.isAnyBehind();
    }

    @Override
    public String toString() {
        return id() + " on broker " + context.brokerId();
    }

    /** What the write gate needs to know of this replica. Only a leader makes writers wait. */
    private final class Gated implements WriteGate.GatedReplica {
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
    }

    /** Lets the jobs on the log reach this replica, by methods that no other caller may use. */
    private final class JobOwner implements LogJobs.Owner {
        @Override
        public boolean isOffline() {
            return Partition.this.isOffline();
        }

        @Override
        public void goOffline(LogOfflineException cause) {
            Partition.this.goOffline(cause);
        }

        @Override
        public void endTurn() {
            Partition.this.endTurn();
        }

        @Override
        public void resume() {
            Partition.this.resume();
        }

        @Override
        public void append(ProduceRequest request) {
            appendNow(request);
        }

        @Override
        public void repaired() {
            pending.fetches().wake();
        }
    }
}
