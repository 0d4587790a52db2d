package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.IncomingWrite;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogRetirement;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.metadata.Mirroring;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.repair.RepairOutcome;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogJobs;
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
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a partition on this broker: a state machine over its log, whose states are drawn in the package
 * documentation. Metadata makes it lead or follow ({@link #assign}). It handles requests of producers, consumers and
 * followers, and the fetch responses of its leader. All methods are called on the shard that owns it, and do not
 * block except for reads of the page cache. When the disk fails the replica goes offline for good, and all
 * pending requests fail.
 */
public final class Partition {
    private final ReplicaContext context;
    private final LocalReplica local;
    private final ReplicaTraffic traffic;
    private final PendingFetches pendingFetches;
    private final CurrentRole role;
    private final LogJobs jobs;
    private final TieredRestart tieredRestart;
    private final ReplicaFetching fetching;
    private int previousLeader = -1;

    /**
     * Creates a replica without a role; it gets one by {@link #assign}.
     *
     * @param originalName the name that its topic has in remote storage
     * @param log owned by the context's shard
     * @param minInsyncReplicas {@code min.insync.replicas}, at least 1
     */
    public Partition(ReplicaContext context, TopicIdPartition partition, String originalName,
            PartitionLog log,
            LogDirectory directory, int minInsyncReplicas) {
        this.context = context;
        this.pendingFetches = new PendingFetches(context.limits().maxWaitingFetches());
        this.local = new LocalReplica(context.jobs(), context.repairs(), partition, originalName, log,
                directory, minInsyncReplicas, this::flushed, pendingFetches::wake);
        this.traffic = new ReplicaTraffic(context.traffic().of(partition),
                new ReplicaThrottle(context.throttles(), partition));
        this.role = new CurrentRole(context, local, traffic, pendingFetches, this::isLogHeld, this::mayLead,
                () -> context.fetches().readyToFetch(this));
        this.jobs = new LogJobs(context.jobs(), local, role);
        this.tieredRestart = new TieredRestart(context, local, role, jobs);
        this.fetching = new ReplicaFetching(context.shard(), local, traffic, role, jobs, tieredRestart);
    }

    private void flushed() {
        role.flushed();
    }

    private boolean mayLead(PartitionRegistration next) {
        Mirroring mirroring = next.mirroring();
        return (mirroring == null
                || MirrorTransitions.ensureBounds(local, jobs, mirroring.bounds(), role::applyNewest))
                && tieredRestart.mayLead(next);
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
        return role.registration();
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
        PartitionRegistration now = role.registration();
        return now == null ? 0 : local.minInsyncReplicas(now.replicas().size());
    }

    /** As {@link LocalReplica#awaitsDisk}. */
    public boolean awaitsDisk() {
        return local.awaitsDisk();
    }

    /** The progress of its followers; empty unless it leads. */
    public List<FollowerView> followers() {
        context.shard().requireOwner(this);
        return role.get() instanceof Leader leader ? leader.followers() : List.of();
    }

    public BackpressureView backpressure() {
        context.shard().requireOwner(this);
        return role.backpressure();
    }

    public boolean isLeader() {
        return role.get() instanceof Leader;
    }

    /**
     * Returns {@link Errors#NONE} if it leads in an epoch, or else the error for a client that knows that epoch.
     *
     * @param leaderEpoch {@link PartitionFetch#NO_EPOCH} for any
     */
    public Errors checkLeader(int leaderEpoch) {
        return role.get().check(leaderEpoch, true);
    }

    /** Returns whether it has ended: its disk has failed, or it was removed or stopped. */
    public boolean isOffline() {
        return role.isOffline();
    }

    /** Returns whether clients may be told the high watermark ({@link OffsetQueries}). */
    public boolean isHighWatermarkKnown() {
        return role.get() instanceof Leader leader ? leader.isHighWatermarkKnown()
                : role.get() instanceof Follower;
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
        return jobs.isMoveCompleting();
    }

    /** Applies a change of the topic's configuration. */
    public void reconfigure(LogConfig config) {
        context.shard().requireOwner(this);
        local.reconfigure(config);
        if (role.get() instanceof Leader leader)
            role.guarded(leader::reconfigured);
        pendingFetches.wake(); // switching remote storage on or off moves the log start offset
    }

    /** Sets whether its replication is throttled (KIP-73). */
    public void throttle(Throttled throttled) {
        context.shard().requireOwner(this);
        traffic.throttle().set(throttled);
        role.throttleChanged();
    }

    /** Returns how many bytes were appended while this replica led, since the last call. */
    public long takeAppendedBytes() {
        context.shard().requireOwner(this);
        return traffic.takeAppendedBytes();
    }

    // ---- metadata

    /**
     * Applies a registration from the controllers, unless it is older than the known one. It must come from an image
     * with the current broker epoch: a decision for an earlier epoch, such as to lead, assumed records that the
     * broker may have lost since.
     */
    public void assign(PartitionRegistration next) {
        context.shard().requireOwner(this);
        notePreviousLeader(next);
        role.assign(next);
        tieredRestart.assigned(next);
    }

    /** As {@link #assign(PartitionRegistration)}, for an image that has another {@code min.insync.replicas}. */
    public void assign(PartitionRegistration next, int minInsyncReplicas) {
        context.shard().requireOwner(this);
        notePreviousLeader(next);
        role.assign(next, minInsyncReplicas);
        tieredRestart.assigned(next);
    }

    private void notePreviousLeader(PartitionRegistration next) {
        PartitionRegistration known = role.registration();
        if (known != null && known.leaderEpoch() < next.leaderEpoch() && known.leader() != next.leader())
            previousLeader = known.leader();
    }

    /** Returns the broker that led before the current leader; negative if none did, as far as this replica has seen. */
    public int previousLeader() {
        return previousLeader;
    }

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
        role.end(error);
        jobs.stop(isRemoved, whenReleased);
    }

    // ---- writing

    /**
     * Returns whether the disk and the followers have room for a client's write. Otherwise it is held until they have.
     * Coordinators' records and transaction markers do not wait here.
     */
    public boolean admit(IncomingWrite write) {
        context.shard().requireOwner(this);
        return role.admit(write);
    }

    /** Appends a batch together with the others of this turn, or refuses it. */
    public void append(ProduceRequest request) {
        context.shard().requireOwner(this);
        if (jobs.isMoveCompleting())
            jobs.park(request);
        else
            role.append(request);
    }

    /** Returns the refusal of a client's batch if this leader is read-only or has no memory for its producer. */
    public @Nullable ProduceResult precheck(ByteBuffer records) {
        return role.get() instanceof Leader leader ? leader.appends().precheck(records) : null;
    }

    /** Records a client's batch that was refused before it reached the partition and that will be retried. */
    public void recordRefused(ByteBuffer records) {
        if (role.get() instanceof Leader leader)
            leader.appends().recordRefused(records);
    }

    /** The side of this replica that its fetcher uses while it follows. */
    public ReplicaFetching fetching() {
        return fetching;
    }

    /** The side of this replica that its mirror uses; null unless it leads a read-only partition. */
    public @Nullable LeaderMirroring mirroring() {
        return role.get() instanceof Leader leader && leader.registration().isReadOnly()
                ? new LeaderMirroring(local, role, jobs, leader) : null;
    }

    // ---- reading

    /** Serves a new fetch. A follower's fetch also updates its progress. */
    public FetchedPartition fetch(PartitionFetch fetch, boolean atLeastOneBatch) {
        context.shard().requireOwner(this);
        FetchedPartition fetched = role.serve(
                now -> PartitionReads.serve(local, now, fetch, atLeastOneBatch, true),
                FetchedPartition::failed);
        traffic.topic().fetched(fetched.error());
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
        jobs.repair(damage, listener);
    }

    /** Called when records that a fetch found are sent, to account for them. */
    public void sent(FetchReader reader, int bytes) {
        traffic.sent(reader, bytes);
    }

    /** Called when records that were counted as {@link #sent} did not fit into their response. */
    public void withheld(FetchReader reader, int bytes) {
        traffic.withheld(reader, bytes);
        if (reader instanceof FetchReader.Follower follower && role.get() instanceof Leader leader)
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
        if (role.get() instanceof Leader leader)
            leader.sent(brokerId, offset, bytes, responseBytes, requestedBytes);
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
        return role.serve(
                now -> OffsetQueries.findEpochEnd(local.log(), now, currentLeaderEpoch, leaderEpoch),
                FoundEpochEnd::failed);
    }

    /**
     * As {@link #findEpochEnd}, for a consumer: where compaction has left the end open, it is the latest possible one.
     * The error is OFFSET_NOT_AVAILABLE while that is being read from the disk.
     */
    public FoundEpochEnd findLatestEpochEnd(int currentLeaderEpoch, int leaderEpoch) {
        FoundEpochEnd earliest = findEpochEnd(currentLeaderEpoch, leaderEpoch);
        if (earliest.error() == Errors.NONE && jobs.isLogHeld())
            return FoundEpochEnd.failed(Errors.OFFSET_NOT_AVAILABLE);
        return role.serve(_ -> OffsetQueries.afterGap(local, earliest), FoundEpochEnd::failed);
    }

    // ---- deleting records

    /** Deletes the records below {@code offset}, or with -1 below the high watermark, on all replicas. */
    public void deleteRecords(long offset, int timeoutMs, DeleteListener listener) {
        context.shard().requireOwner(this);
        Errors refused = role.serve(now -> now instanceof Leader leader && !jobs.isLogHeld()
                ? leader.delete(offset, timeoutMs, listener)
                : Errors.NOT_LEADER_OR_FOLLOWER, error -> error);
        if (refused != Errors.NONE)
            listener.answered(refused, -1);
    }

    /** Removes expired segments and producers as configured; called periodically. */
    public void applyRetention() {
        context.shard().requireOwner(this);
        role.applyRetention();
    }

    /** The part of its log that is in remote storage; null unless it leads. */
    public @Nullable LeaderTiering tiering() {
        context.shard().requireOwner(this);
        return role.get() instanceof Leader leader ? leader.tiering() : null;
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
        return jobs.moveProgress();
    }

    /**
     * Checks for followers that lag and must leave the ISR, and for a failure of the log's directory.
     *
     * @param wasStalled whether this broker was stalled since the last call, and cannot tell which followers lag
     * @return whether this replica leads, and another one is not in the ISR or is behind
     */
    public boolean checkLag(boolean wasStalled) {
        context.shard().requireOwner(this);
        return role.checkLag(wasStalled);
    }

    @Override
    public String toString() {
        return id() + " on broker " + context.brokerId();
    }
}
