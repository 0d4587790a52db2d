package io.tidemark.replication.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.flow.WriteGate;
import io.tidemark.replication.isr.IsrTracker;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.pages.ReadPriority;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.replica.LogTrimming;
import io.tidemark.replication.request.DeleteListener;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FollowerView;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.throttle.ReplicaThrottle;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * A replica that leads in one leader epoch. {@link LeaderAppends} takes its batches, and {@link IsrTracker} follows
 * their replication; the leader serves fetches, and completes the requests that wait for the followers. Owned by the
 * shard.
 */
final class Leader implements PartitionRole, IsrTracker.Listener {
    /** A timer that fires later than the quick lag divided by this shows that this broker itself was stalled. */
    private static final int STALL_DIVISOR = 2;

    /** How many times per quick lag silent followers are checked again while a produce request waits longer than it. */
    private static final int CHECKS_PER_QUICK_LAG = 5;

    private final ReplicaContext context;
    private final LocalReplica local;
    private final ReplicaThrottle throttle;
    private final PendingFetches fetches;
    /** Invariant: a request leaves it with success only if it is committed, or has acks=1 and the lease holds. */
    private final PendingProduces produces;
    private final PendingDeletes deletes;
    private final LogTrimming trimming;
    private final WriteGate gate;
    /** The log end offset when it began. Invariant: the log never ends earlier while it leads. */
    private final long epochStartOffset;
    private final IsrTracker isr;
    private final OwnSyncTime ownSync;
    private final LeaderTiering tiering;
    private final MirrorEpoch mirror;
    private final List<LeaderFeature> features;
    private final LeaderTimer timer;
    private final LeaderAppends appends;
    private final Runnable onLoadedForMembers = this::loadedForMembers;

    /** The members of the ISR whose records are being loaded from this broker's disk. */
    private BrokerIds loadingMembers = BrokerIds.NONE;

    /** Whether it is ending. A writer that gets its response meanwhile may append again at once. */
    private boolean isEnding;

    /** The highest high watermark that it has set. Invariant: the log's is never lower while it leads. */
    private long committedOffset;

    /**
     * @param pending may hold requests that wait since an earlier epoch in which this broker led
     * @param retention applies the retention of the log, unless a job holds it
     */
    Leader(ReplicaContext context, LocalReplica local, ReplicaTraffic traffic, LogTrimming trimming,
            PendingRequests pending, PartitionRegistration registration, Runnable retention) {
        this.context = context;
        this.local = local;
        this.throttle = traffic.throttle();
        this.fetches = pending.fetches();
        this.produces = pending.produces();
        this.deletes = pending.deletes();
        this.gate = pending.gate();
        this.trimming = trimming;
        this.epochStartOffset = local.log().logEndOffset();
        this.isr = new IsrTracker(context.isr(), local, registration, epochStartOffset, this);
        this.ownSync = new OwnSyncTime(local);
        this.tiering = new LeaderTiering(context.tier(), local, registration, fetches::wake, retention);
        this.mirror = new MirrorEpoch(local, trimming, isr::registration);
        this.features = List.of(tiering, mirror);
        this.timer = new LeaderTimer(context, this::onTimer);
        this.appends = new LeaderAppends(context, local, traffic, isr, tiering, pending, timer);
    }

    /** Starts to lead: flushes if needed, and continues with the pending requests. */
    void begin() {
        isr.begin();
        reconfigured();
        setTimer();
    }

    /** Stops leading, after writing what was appended in this turn. Pending requests are kept for the next role. */
    void end() {
        isEnding = true;
        // Written before the proposal is dropped: replicas that it may have added to the ISR still count here.
        if (!local.log().isOffline())
            endTurn();
        features.forEach(LeaderFeature::end);
        isr.end();
        timer.cancel();
        appends.refuseUnwritten();
    }

    // ---- state

    int leaderEpoch() {
        return registration().leaderEpoch();
    }

    PartitionRegistration registration() {
        return isr.registration();
    }

    LeaderTiering tiering() {
        return tiering;
    }

    MirrorEpoch mirror() {
        return mirror;
    }

    LeaderAppends appends() {
        return appends;
    }

    List<FollowerView> followers() {
        return isr.followers();
    }

    boolean isUnderMinIsr() {
        return isr.isUnderMinIsr();
    }

    /** Returns whether the high watermark advances when the followers fetch. */
    boolean isCommitting() {
        return !isr.isUnderMinIsr() && !isr.lease().isStale();
    }

    boolean isAwaitingTransfers() {
        return isr.isAwaitingTransfers();
    }

    boolean isAnyBehind() {
        return isr.isAnyBehind();
    }

    /** Returns whether the high watermark has reached this epoch, and so is at least that of any earlier leader. */
    boolean isHighWatermarkKnown() {
        return local.log().highWatermark() >= epochStartOffset;
    }

    // ---- metadata

    /** Applies a later partition epoch of the same leader epoch. */
    void update(PartitionRegistration later) {
        context.traffic().isrChanged(registration().isr().size(), later.isr().size());
        isr.update(later);
        checkPending();
    }

    /** Called when {@code min.insync.replicas}, {@code flush.messages} or the use of remote storage may have changed. */
    void reconfigured() {
        features.forEach(LeaderFeature::reconfigured);
        local.flushIfDue();
        checkPending();
    }

    private void checkPending() {
        if (isr.isUnderMinIsr())
            produces.failIf(each -> each.requiresCommit() && each.isSafeToRetry(),
                    Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND);
        flushed();
        recheckGate();
    }

    private void recheckGate() {
        gate.setCatchingUp(countCatchingUp());
        gate.recheck();
    }

    /** Writers do not wait for followers that an operator has throttled. */
    private int countCatchingUp() {
        return throttle.appliesToSending() ? 0 : isr.countCatchingUp();
    }

    @Override
    public void isrCommitted(PartitionRegistration later) {
        update(later);
    }

    @Override
    public void proposalRefused() {
        advanceHighWatermark();
    }

    // ---- appending

    void append(ProduceRequest request) {
        Errors error = isEnding ? Errors.NOT_LEADER_OR_FOLLOWER : check(request.leaderEpoch(), true);
        if (error == Errors.NONE)
            appends.append(request);
        else
            appends.refuse(request, error);
    }

    /** Writes the batches of the turn, and wakes the fetches that wait for them. */
    void endTurn() {
        appends.write();
        if (isr.hasSilentMember())
            checkAwaitedMembers();
        local.flushIfDue();
        if (!advanceHighWatermark())
            fetches.wake();
    }

    /** Called when more of the log or a later log start offset has become durable. */
    void flushed() {
        ownSync.flushed(produces.oldestRequiredOffset(), context.nowMs());
        advanceHighWatermark();
        if (!local.log().config().acceptance().requiresAllAcks())
            appends.completeLocal();
        completeDeletes();
    }

    /** Returns whether the high watermark could advance; then it completes the requests that waited for it. */
    private boolean advanceHighWatermark() {
        long before = local.log().highWatermark();
        if (before < committedOffset && !isEnding)
            throw local.fault("has lowered its high watermark from " + committedOffset + " to " + before);
        if (local.log().isOffline())
            return false;
        if (local.log().logEndOffset() < epochStartOffset && !isEnding)
            throw local.fault("has lost records from before its epoch, which began at " + epochStartOffset);
        if (!isr.advanceHighWatermark())
            return false;
        long highWatermark = local.log().highWatermark();
        committedOffset = highWatermark;
        for (int i = 0; i < features.size(); i++) features.get(i).committed(highWatermark);
        gate.replicated(highWatermark - before, local.log().logEndOffset() - highWatermark);
        produces.complete(highWatermark);
        fetches.wake();
        return true;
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
            case FetchReader.Consumer consumer -> fetch(fetch, consumer, atLeastOneBatch);
            case FetchReader.Repair _ -> PartitionReads.read(local, fetch, atLeastOneBatch);
            case FetchReader.Follower follower -> throttled(follower, isNew
                    ? fetch(fetch, follower, atLeastOneBatch)
                    : fetchAgain(fetch, follower, atLeastOneBatch));
        };
    }

    /** Reads for a consumer, or redirects it to a follower in its rack. */
    private FetchedPartition fetch(PartitionFetch fetch, FetchReader.Consumer reader,
            boolean atLeastOneBatch) {
        int preferred = isr.selectReadReplica(reader.location(), fetch.fetchOffset());
        return preferred == FetchedPartition.NO_REPLICA
                ? PartitionReads.read(local, fetch, atLeastOneBatch)
                : PartitionReads.redirect(local.log(), preferred);
    }

    /** Reads for a follower, and updates its progress from its fetch offset. */
    private FetchedPartition fetch(PartitionFetch fetch, FetchReader.Follower reader,
            boolean atLeastOneBatch) {
        if (!isr.isFollower(reader.brokerId()))
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        FetchedPartition read = reader.hasRoom() ? readForFollower(fetch, reader.brokerId(), atLeastOneBatch)
                : PartitionReads.offsets(local.log(), fetch);
        if (read.isUrgent())
            return read;
        long verifiedEnd = verifiedEnd(fetch, reader);
        if (verifiedEnd < fetch.fetchOffset()) {
            read.release();
            return refuseUnverified(fetch, reader, verifiedEnd);
        }
        if (!reader.hasRoom()) {
            isr.trimmed(reader);
            completeDeletes();
            return read;
        }
        if (isr.isBehindProgress(reader, fetch.fetchOffset()))
            fetches.wake();
        if (!isr.fetched(reader, fetch.fetchOffset())) {
            read.release();
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        long before = local.log().highWatermark();
        advanceHighWatermark();
        isr.proposeJoin(reader.brokerId());
        completeDeletes();
        return local.log().highWatermark() == before ? read
                : read.withHighWatermark(local.log().highWatermark(), local.log().lastStableOffset());
    }

    /**
     * Reads again for a waiting fetch. If a late one from another connection has set the follower's progress back, an
     * error makes the follower repeat its position, which a session otherwise sends only when it changes.
     */
    private FetchedPartition fetchAgain(PartitionFetch fetch, FetchReader.Follower reader,
            boolean atLeastOneBatch) {
        if (!reader.hasRoom())
            return fetch(fetch, reader, atLeastOneBatch);
        if (isr.isAheadOfProgress(reader, fetch.fetchOffset()))
            return FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER);
        FetchedPartition read = readForFollower(fetch, reader.brokerId(), atLeastOneBatch);
        if (read.isBatchTooLarge())
            isr.passedOver(reader.brokerId());
        return read;
    }

    /** Writers wait for the members of the ISR, so their records are loaded before those of backfills. */
    private FetchedPartition readForFollower(PartitionFetch fetch, int brokerId, boolean atLeastOneBatch) {
        if (fetch.readOffset() == local.log().logEndOffset())
            return PartitionReads.readAtEnd(local, fetch);
        if (!isr.isMember(brokerId))
            return PartitionReads.read(local, fetch, atLeastOneBatch);
        FetchedPartition read = PartitionReads.read(local, fetch, atLeastOneBatch,
                new ColdReader(brokerId, ReadPriority.LIVE, onLoadedForMembers));
        if (read.isLoading() && !loadingMembers.contains(brokerId))
            loadingMembers = loadingMembers.plus(brokerId);
        return read;
    }

    private void loadedForMembers() {
        excuseLoadingMembers();
        loadingMembers = BrokerIds.NONE;
        fetches.wake();
    }

    /** A member is not silent while it waits for this broker's disk. */
    private void excuseLoadingMembers() {
        for (int i = 0; i < loadingMembers.size(); i++) isr.passedOver(loadingMembers.get(i));
    }

    /** As {@link IsrTracker#passedOver}. */
    void passedOver(int brokerId) {
        isr.passedOver(brokerId);
    }

    /** As {@link Partition#sentToFollower}. */
    void sent(int brokerId, long offset, int bytes, int responseBytes, int requestedBytes) {
        isr.sent(brokerId, offset, responseBytes, requestedBytes);
        if (isr.isCatchingUp(brokerId)) {
            gate.setCatchingUp(countCatchingUp());
            gate.sentToCatchUp(bytes);
        }
    }

    /** Returns how far a follower's log, whose epochs do not contradict this one's, is known to have the same records. */
    private long verifiedEnd(PartitionFetch fetch, FetchReader.Follower reader) {
        if (PartitionReads.endsWithUnknownEpoch(local.log(), fetch)
                && !isr.hasReplicated(reader.brokerId(), fetch.fetchOffset()))
            return local.log().logStartOffset() - 1;
        boolean isInDoubt = reader.unverifiedOffset() < fetch.fetchOffset()
                && !isr.hasReplicated(reader.brokerId(), 0);
        return isInDoubt ? reader.unverifiedOffset() : fetch.fetchOffset();
    }

    /**
     * Makes a follower discard records that may never have been committed. Its producer states would keep
     * them, and as a leader it would acknowledge their retries without storing them. A follower that the metadata of
     * another partition epoch shows as electable must keep its log, and retries.
     */
    private FetchedPartition refuseUnverified(PartitionFetch fetch, FetchReader.Follower reader,
            long verifiedEnd) {
        return context.cluster().isEligible(local.id(), reader.brokerId())
                ? FetchedPartition.failed(Errors.NOT_LEADER_OR_FOLLOWER)
                : PartitionReads.divergingAt(local.log(), fetch, verifiedEnd);
    }

    /** Members of the ISR are never throttled, since produce requests wait for them. */
    private FetchedPartition throttled(FetchReader.Follower reader, FetchedPartition read) {
        boolean passes = read.bytes() == 0 || isr.isMember(reader.brokerId())
                || !throttle.isSendingThrottled();
        return passes ? read : read.withoutRecords();
    }

    // ---- deleting records

    /**
     * Deletes the records below {@code offset}, or with -1 below the high watermark. The request completes when all replicas
     * that are alive or could lead have done the same.
     *
     * @return the error if the request was refused, or {@link Errors#NONE}
     */
    Errors delete(long offset, int timeoutMs, DeleteListener listener) {
        if (registration().isReadOnly())
            return Errors.POLICY_VIOLATION;
        long start = offset == -1 ? local.log().highWatermark() : offset;
        if (start < 0 || start > local.log().highWatermark())
            return Errors.OFFSET_OUT_OF_RANGE;
        if (deletes.size() >= context.limits().maxWaitingDeletes())
            return Errors.REQUEST_TIMED_OUT;
        tiering.deleteBelow(start, () -> {
            trimming.deleteBelow(start);
            completeDeletes();
        });
        deletes.add(start, context.nowMs() + Math.max(0, timeoutMs), listener);
        completeDeletes();
        timer.fireBy(deletes.earliestDeadlineMs());
        return Errors.NONE;
    }

    private void completeDeletes() {
        if (deletes.size() > 0)
            deletes.complete(lowWatermark());
    }

    /** Returns the lowest durable log start offset of all replicas that are alive or could become leader. */
    private long lowWatermark() {
        long own = Math.min(local.log().durableLogStartOffset(), tiering.logStartOffset());
        return Math.min(own, isr.minLogStartOffset());
    }

    // ---- timed checks

    /** Proposes the ISR changes that no request triggers. Called periodically. */
    void checkLag(boolean wasStalled) {
        if (wasStalled)
            isr.stalled();
        advanceHighWatermark();
        completeDeletes();
        isr.checkLag();
        recheckGate();
    }

    /** Sets the timer for writes that are held back: like pending requests, they must not wait for a silent follower. */
    void watchHeldWrites() {
        timer.fireBy(context.nowMs() + checkIntervalMs());
    }

    @Override
    public void checkAwaitedMembers() {
        excuseLoadingMembers();
        if (produces.oldestSinceMs() != PendingProduces.NEVER)
            removeOverdue(produces.oldestRequiredOffset(), produces.oldestSinceMs());
        else if (gate.isHolding() && local.log().highWatermark() < local.log().logEndOffset())
            removeOverdue(local.log().highWatermark() + 1, gate.progressMs());
    }

    private void removeOverdue(long requiredOffset, long sinceMs) {
        isr.removeOverdue(requiredOffset, ownSync.silenceBeginMs(requiredOffset, sinceMs, context.nowMs()));
    }

    private void onTimer(long lateMs) {
        if (lateMs > context.limits().quickLagMs() / STALL_DIVISOR)
            isr.stalled();
        appends.completeLocal();
        produces.expire(context.nowMs());
        deletes.expire(context.nowMs(), lowWatermark());
        // A follower that was about to join and stopped fetching no longer holds the high watermark back.
        advanceHighWatermark();
        checkAwaitedMembers();
        if (!produces.isEmpty() || gate.isHolding())
            sendWritersAwayIfStale();
        gate.recheck();
        setTimer();
    }

    /** A batch that a follower copies will probably be committed, so it keeps waiting unless it is safe to retry. */
    private void sendWritersAwayIfStale() {
        isr.lease().detectStale();
        if (!isr.lease().isStale())
            return;
        boolean isFollowed = isr.lease().isFollowed(local.log().logEndOffset());
        produces.failIf(each -> !isFollowed || each.isSafeToRetry(), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private void setTimer() {
        if (gate.isHolding())
            watchHeldWrites();
        if (!produces.isEmpty())
            timer.fireBy(Math.min(nextCheckMs(), produces.earliestDeadlineMs()));
        timer.fireBy(deletes.earliestDeadlineMs());
    }

    private long nextCheckMs() {
        long nowMs = context.nowMs();
        long quickLagMs = context.limits().quickLagMs();
        if (produces.oldestSinceMs() == PendingProduces.NEVER)
            return nowMs + quickLagMs;
        return Math.max(produces.oldestSinceMs() + quickLagMs,
                nowMs + checkIntervalMs());
    }

    private long checkIntervalMs() {
        return Math.max(1, context.limits().quickLagMs() / CHECKS_PER_QUICK_LAG);
    }
}
