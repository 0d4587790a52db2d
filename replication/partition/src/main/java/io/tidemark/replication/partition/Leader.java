package io.tidemark.replication.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.metadata.ClusterMetadata;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Duplicate;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.request.DeleteListener;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.space.Room;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * A replica that leads in one leader epoch: it appends batches, tracks its followers' progress from their fetches,
 * advances the high watermark, completes the requests that wait for it, and proposes ISR changes. Owned by the shard.
 */
final class Leader implements PartitionRole, IsrNegotiation.Listener {
    /** A timer that fires later than the quick lag divided by this shows that this broker itself was stalled. */
    private static final int STALL_DIVISOR = 2;

    /** How many times per quick lag silent followers are checked again while a produce request waits longer than it. */
    private static final int CHECKS_PER_QUICK_LAG = 5;

    private final LocalReplica local;
    private final PendingFetches pendingFetches;
    private final PendingProduces produces;
    private final PendingDeletes deletes;
    private final Followers followers = new Followers();
    private final IsrPolicy policy;
    private final IsrNegotiation negotiation;
    private final StaleLeaderCheck staleLeaderCheck;
    private final HighWatermark highWatermark;
    private final ReadReplicaSelector readReplicas;
    private final LeaderTimer timer;
    private final RefusedFirstBatches refusedBatches;
    private final LeaderTiering tiering;
    private final long epochStartOffset;
    private List<PendingProduce> appendedThisTurn = new ArrayList<>(0);
    private List<PendingProduce> spare = new ArrayList<>(0);
    private PartitionRegistration registration;

    /** When the log last grew while all members of the ISR had everything. */
    private long isrCaughtUpMs;

    /** @param produces may hold requests that wait since an earlier epoch in which this broker led */
    Leader(LocalReplica local, PendingFetches pendingFetches, PendingProduces produces,
            PendingDeletes deletes, PartitionRegistration registration, LeaderTiering tiering) {
        this.local = local;
        this.tiering = tiering;
        this.pendingFetches = pendingFetches;
        this.produces = produces;
        this.deletes = deletes;
        this.registration = registration;
        local.log.beginEpoch(registration.leaderEpoch());
        this.epochStartOffset = local.log.logEndOffset();
        this.policy = new IsrPolicy(local, followers, epochStartOffset);
        this.negotiation = new IsrNegotiation(local, followers, this);
        this.staleLeaderCheck = new StaleLeaderCheck(local, followers, negotiation);
        this.highWatermark = new HighWatermark(local, followers, policy, negotiation);
        this.readReplicas = new ReadReplicaSelector(local, followers);
        this.refusedBatches = new RefusedFirstBatches(local.log);
        this.timer = new LeaderTimer(local.context, this::onTimer);
        this.isrCaughtUpMs = local.context.nowMs();
        followers.assign(registration.replicas(), registration.leader(), isrCaughtUpMs);
    }

    /** Starts to lead: flushes if needed, and continues with the pending requests. */
    void begin() {
        local.context.silentBrokers().add(this);
        tiering.configured(epochStartOffset);
        local.commits.flushIfDue();
        registrationChanged();
        setTimer();
    }

    // ---- state

    int leaderEpoch() {
        return registration.leaderEpoch();
    }

    PartitionRegistration registration() {
        return registration;
    }

    LeaderTiering tiering() {
        return tiering;
    }

    /** The log end offset at the start of this leader epoch. */
    long epochStartOffset() {
        return epochStartOffset;
    }

    /** The followers, in the order of the assigned replicas; those that are not in the ISR are the OSR. */
    List<FollowerView> followers() {
        return followers.views(registration.isr(), local.context.nowMs());
    }

    private int minInsync() {
        return local.minInsyncReplicas(registration.replicas().size());
    }

    private boolean isUnderMinIsr() {
        return registration.isr().size() < minInsync();
    }

    // ---- appending

    void append(ProduceRequest request) {
        Errors error = check(request.leaderEpoch(), true);
        boolean all = request.acks() == ProduceRequest.ALL;
        if (error == Errors.NONE && all && staleLeaderCheck.recheck(registration.isr()))
            error = Errors.NOT_LEADER_OR_FOLLOWER;
        if (error == Errors.NONE && all && isUnderMinIsr())
            error = Errors.NOT_ENOUGH_REPLICAS;
        if (error == Errors.NONE && all && isFull())
            error = Errors.REQUEST_TIMED_OUT;
        if (error == Errors.NONE && !hasRoom(request))
            error = Errors.KAFKA_STORAGE_ERROR;
        if (error == Errors.NONE && request.origin() == AppendOrigin.CLIENT)
            error = refusedBatches.check(request.records());
        if (error != Errors.NONE) {
            refuse(request, error);
            return;
        }
        if (local.log.highWatermark() == local.log.logEndOffset())
            isrCaughtUpMs = local.context.nowMs();
        int bytes = request.records().remaining();
        switch (local.log.append(request.records(), leaderEpoch(), request.origin())) {
            case Appended(long first, long last, long timeMs) -> {
                local.appended(last - first + 1, bytes);
                atEndOfTurn(request, first, last, timeMs);
            }
            case Duplicate(long first, long last, long timeMs) -> atEndOfTurn(request, first, last, timeMs);
            case Refused(Errors refusal, String sentence) ->
                request.refuse(new ProduceResult(refusal, sentence, -1, -1, -1, local.log.logStartOffset()));
        }
    }

    /** Returns whether there is room for a batch; a duplicate needs none. */
    private boolean hasRoom(ProduceRequest request) {
        return switch (request.origin()) {
            case CLIENT -> (local.room() == Room.FOR_ALL && !tiering.isRefusing())
                    || local.log.isDuplicate(request.records());
            case COORDINATOR -> local.room() != Room.FOR_METADATA;
            // Without the marker, transactional consumers would wait for ever. It is small.
            case MARKER, LATER_MARKER -> true;
        };
    }

    private void refuse(ProduceRequest request, Errors error) {
        if (request.origin() == AppendOrigin.CLIENT)
            refusedBatches.refused(request.records());
        request.refuse(
                error == Errors.KAFKA_STORAGE_ERROR ? tiering.withoutRoom() : ProduceResult.failed(error));
    }

    /**
     * Records a client's batch that another component has refused and that will be retried, so that later batches of
     * its producer are refused until then.
     */
    void recordRefused(ByteBuffer records) {
        refusedBatches.refused(records);
    }

    /**
     * Checked before the append: a refused batch with acks=all is not in the log, so its producer can safely retry
     * it.
     */
    private boolean isFull() {
        return produces.size() + appendedThisTurn.size() >= local.context.limits().maxWaitingProduces();
    }

    /**
     * A duplicate whose offset is no longer known is answered with DUPLICATE_SEQUENCE_NUMBER, which clients treat as
     * success.
     */
    private void atEndOfTurn(ProduceRequest request, long first, long last, long timeMs) {
        Errors error = first < 0 ? Errors.DUPLICATE_SEQUENCE_NUMBER : Errors.NONE;
        ProduceResult success = new ProduceResult(error, null, first, last, timeMs,
                local.log.logStartOffset());
        appendedThisTurn.add(new PendingProduce(request, success, local.context.nowMs()));
    }

    /** Writes all batches of the turn at once, then answers their requests or adds them to the pending ones. */
    void endTurn() {
        local.log.write();
        List<PendingProduce> written = appendedThisTurn;
        appendedThisTurn = spare;
        for (int i = 0; i < written.size(); i++) written(written.get(i));
        written.clear();
        spare = written;
        if (local.context.silentBrokers().isAnyIn(registration.isr()))
            checkSilentFollowers();
        local.commits.flushIfDue();
        if (!advanceHighWatermark())
            pendingFetches.wake();
    }

    private void written(PendingProduce produce) {
        produce.request.listener().recordsDone();
        if (produce.request.acks() != ProduceRequest.ALL)
            produce.succeed();
        else if (isUnderMinIsr())
            produce.fail(ProduceResult.failed(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
        else if (produce.requiredOffset <= local.log.highWatermark())
            produce.succeed();
        else
            await(produce);
    }

    private void await(PendingProduce produce) {
        produces.add(produce);
        timer.fireBy(Math.min(produce.sinceMs + local.context.limits().quickLagMs(), produce.deadlineMs));
    }

    /**
     * Advances the high watermark if possible, completes the requests that waited for it, and returns whether it has
     * changed.
     */
    boolean advanceHighWatermark() {
        if (!highWatermark.advance(registration.isr(), minInsync()))
            return false;
        produces.complete(local.log.highWatermark());
        pendingFetches.wake();
        return true;
    }

    /** Called when more of the log or a later log start offset has become durable. */
    void flushed() {
        advanceHighWatermark();
        checkDeletes();
    }

    // ---- reading

    /**
     * Serves a fetch of a consumer or a follower.
     *
     * @param isNew whether this is the first read for the fetch; a repeated read does not update the follower's
     *     progress
     */
    FetchedPartition fetch(PartitionFetch fetch, boolean atLeastOneBatch, boolean isNew) {
        return switch (fetch.reader()) {
            case FetchReader.Consumer consumer -> tiering.complete(fetch(fetch, consumer, atLeastOneBatch));
            case FetchReader.Repair _ -> PartitionReads.read(local, fetch, atLeastOneBatch);
            case FetchReader.Follower follower -> throttled(follower, isNew
                    ? fetch(fetch, follower, atLeastOneBatch)
                    : PartitionReads.read(local, fetch, atLeastOneBatch));
        };
    }

    /** Reads for a consumer, or redirects it to a follower in its rack. */
    private FetchedPartition fetch(PartitionFetch fetch, FetchReader.Consumer reader,
            boolean atLeastOneBatch) {
        if (tiering.isRemote(fetch))
            return tiering.fetch(fetch, reader.readCommitted(), atLeastOneBatch);
        int preferred = readReplicas.select(registration.isr(), reader.location(), fetch.fetchOffset());
        return preferred == FetchedPartition.NO_REPLICA
                ? PartitionReads.read(local, fetch, atLeastOneBatch)
                : PartitionReads.redirect(local.log, preferred);
    }

    /** Members of the ISR are never throttled, since produce requests wait for them. */
    private FetchedPartition throttled(FetchReader.Follower reader, FetchedPartition read) {
        boolean passes = read.bytes() == 0 || registration.isr().contains(reader.brokerId())
                || !local.throttle.isSendingThrottled();
        return passes ? read : read.withoutRecords();
    }

    // ---- followers

    /** Reads for a follower, and updates its progress from its fetch offset. */
    private FetchedPartition fetch(PartitionFetch fetch, FetchReader.Follower reader,
            boolean atLeastOneBatch) {
        ReplicaProgress follower = followers.find(reader.brokerId());
        if (follower == null)
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        FetchedPartition read = PartitionReads.read(local, fetch, atLeastOneBatch);
        if (read.isUrgent())
            return read;
        boolean counts = follower.fetched(reader.brokerEpoch(), fetch.fetchOffset(), reader.logStartOffset(),
                local.log.logEndOffset(), local.context.nowMs());
        if (!counts) {
            read.release();
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        local.context.silentBrokers().markActive(reader.brokerId());
        staleLeaderCheck.recheck(registration.isr());
        long before = local.log.highWatermark();
        advanceHighWatermark();
        proposeJoin(follower);
        checkDeletes();
        return local.log.highWatermark() == before ? read
                : read.withHighWatermark(local.log.highWatermark(), local.log.lastStableOffset());
    }

    private void proposeJoin(ReplicaProgress follower) {
        if (registration.isr().contains(follower.brokerId) || !negotiation.isFree())
            return;
        BrokerIds joined = policy.withJoiners(registration.isr());
        if (joined.contains(follower.brokerId))
            negotiation.propose(registration, joined);
    }

    /**
     * Proposes to remove members that lag by {@code replica.lag.time.max.ms}, or else to add followers that had
     * caught up before they were allowed to join and have nothing more to fetch. Called periodically.
     */
    void checkLag(boolean wasStalled) {
        if (wasStalled)
            resetFollowerTimes();
        checkDeletes();
        staleLeaderCheck.recheck(registration.isr());
        if (followers.count() == 0 || !negotiation.isFree())
            return;
        BrokerIds isr = registration.isr();
        BrokerIds left = isr.size() < 2 ? isr
                : policy.withoutLaggards(isr, isrCaughtUpMs, local.context.nowMs());
        if (left.equals(isr))
            left = policy.withIdleJoiners(isr);
        if (!left.equals(isr))
            negotiation.propose(registration, left);
    }

    /** Returns whether a replica is not in the ISR or has not yet fetched everything. */
    boolean isAnyBehind() {
        return registration.isr().size() <= followers.count()
                || local.log.highWatermark() < local.log.logEndOffset();
    }

    /** Proposes to remove members that block a produce request because they do not fetch. */
    void checkSilentFollowers() {
        if (produces.oldestSinceMs() == PendingProduces.NEVER || !negotiation.isFree())
            return;
        BrokerIds left = policy.withoutSilent(registration.isr(), produces.oldestRequiredOffset(),
                produces.oldestSinceMs(), minInsync(), local.context.nowMs());
        if (left.equals(registration.isr()))
            return;
        negotiation.propose(registration, left);
        for (int i = 0; i < registration.isr().size(); i++) {
            int member = registration.isr().get(i);
            if (!left.contains(member))
                local.context.silentBrokers().markSilent(member);
        }
    }

    /**
     * Restarts the lag times of all followers: this broker was stalled, and cannot tell which followers were silent.
     */
    void resetFollowerTimes() {
        local.context.silentBrokers().clear();
        followers.resetTimes(local.context.nowMs());
    }

    // ---- timer

    private void onTimer(long lateMs) {
        if (lateMs > local.context.limits().quickLagMs() / STALL_DIVISOR)
            resetFollowerTimes();
        produces.expire(local.context.nowMs());
        deletes.expire(local.context.nowMs(), lowWatermark());
        // A follower that was about to join and stopped fetching no longer holds the high watermark back.
        advanceHighWatermark();
        checkSilentFollowers();
        if (!produces.isEmpty() && staleLeaderCheck.check(registration.isr()))
            produces.failAll(ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER));
        setTimer();
    }

    private void setTimer() {
        if (!produces.isEmpty())
            timer.fireBy(Math.min(nextCheckMs(), produces.earliestDeadlineMs()));
        timer.fireBy(deletes.earliestDeadlineMs());
    }

    private long nextCheckMs() {
        long nowMs = local.context.nowMs();
        long quickLagMs = local.context.limits().quickLagMs();
        if (produces.oldestSinceMs() == PendingProduces.NEVER)
            return nowMs + quickLagMs;
        return Math.max(produces.oldestSinceMs() + quickLagMs,
                nowMs + Math.max(1, quickLagMs / CHECKS_PER_QUICK_LAG));
    }

    // ---- metadata

    /** Applies a later partition epoch of the same leader epoch. */
    void update(PartitionRegistration later) {
        local.context.traffic().isrChanged(registration.isr().size(), later.isr().size());
        registration = later;
        negotiation.superseded();
        staleLeaderCheck.recheck(later.isr());
        followers.assign(later.replicas(), later.leader(), local.context.nowMs());
        registrationChanged();
    }

    /** Called when {@code min.insync.replicas} or {@code flush.messages} may have changed. */
    void reconfigured() {
        tiering.configured(epochStartOffset);
        local.commits.flushIfDue();
        registrationChanged();
    }

    private void registrationChanged() {
        if (isUnderMinIsr())
            produces.failAll(ProduceResult.failed(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
        flushed();
    }

    @Override
    public void accepted(BrokerIds isr, int partitionEpoch) {
        update(registration.withIsr(isr, partitionEpoch));
    }

    @Override
    public void refused() {
        advanceHighWatermark();
    }

    /** Stops leading, after writing what was appended in this turn. Pending requests are kept for the next role. */
    void end() {
        // Written before the proposal is dropped: replicas that it may have added to the ISR still count here.
        if (!local.log.isOffline())
            endTurn();
        local.context.silentBrokers().remove(this);
        tiering.end();
        negotiation.superseded();
        staleLeaderCheck.end();
        timer.cancel();
        refuseUnwritten(ProduceResult.failed(Errors.KAFKA_STORAGE_ERROR));
    }

    private void refuseUnwritten(ProduceResult result) {
        List<PendingProduce> unwritten = appendedThisTurn;
        appendedThisTurn = new ArrayList<>(0);
        for (PendingProduce each : unwritten) each.request.refuse(result);
    }

    // ---- deleting records

    /** Returns the lowest durable log start offset of all replicas that are alive or could become leader. */
    long lowWatermark() {
        long low = Math.min(local.log.durableLogStartOffset(), tiering.logStartOffset());
        for (int i = 0; i < followers.count(); i++) {
            ReplicaProgress follower = followers.get(i);
            if (counts(follower.brokerId))
                low = Math.min(low, follower.logStartOffset());
        }
        return low;
    }

    private boolean counts(int brokerId) {
        ClusterMetadata cluster = local.context.cluster();
        return cluster.isAlive(brokerId) || registration.isr().contains(brokerId)
                || negotiation.mayContain(brokerId) || cluster.isEligible(local.partition, brokerId);
    }

    /** Completes the DeleteRecords requests whose records are gone on all replicas that count. */
    void checkDeletes() {
        if (deletes.size() > 0)
            deletes.complete(lowWatermark());
    }

    /**
     * Deletes the records below {@code offset}, or with -1 below the high watermark, and adds a pending request that
     * completes when all replicas that are alive or could lead have done the same.
     *
     * @return the error if the request was refused, or {@link Errors#NONE}
     */
    Errors delete(long offset, int timeoutMs, DeleteListener listener, LogTrimming trimming) {
        long start = offset == -1 ? local.log.highWatermark() : offset;
        if (start < 0 || start > local.log.highWatermark())
            return Errors.OFFSET_OUT_OF_RANGE;
        if (deletes.size() >= local.context.limits().maxWaitingDeletes())
            return Errors.REQUEST_TIMED_OUT;
        tiering.deleteBelow(start, () -> {
            trimming.deleteBelow(start);
            checkDeletes();
        });
        deletes.add(start, local.context.nowMs() + Math.max(0, timeoutMs), listener);
        checkDeletes();
        timer.fireBy(deletes.earliestDeadlineMs());
        return Errors.NONE;
    }
}
