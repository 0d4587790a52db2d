package io.tidemark.replication.partition;

import io.tidemark.replication.flow.WriteGate;
import io.tidemark.replication.isr.IsrTracker;
import io.tidemark.replication.producer.DerivedProducerIds;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Appended;
import io.tidemark.replication.record.AppendOutcome.Duplicate;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.replica.LocalReplica;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import io.tidemark.replication.space.Room;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The batches that a leader receives, from their admission to the end of the turn. Then they are written together, and
 * each request is answered or joins the {@link PendingProduces}. Owned by the shard; ends with the leader epoch.
 */
final class LeaderAppends {
    /** The errors that rest on a producer's state in the log. Most clients treat them as fatal. */
    private static final Set<Errors> OF_PRODUCER_STATE = Set.of(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
            Errors.UNKNOWN_PRODUCER_ID, Errors.INVALID_PRODUCER_EPOCH, Errors.INVALID_TXN_STATE);

    private final ReplicaContext context;
    private final LocalReplica local;
    private final ReplicaTraffic traffic;
    private final IsrTracker isr;
    private final LeaderTiering tiering;
    private final PendingProduces produces;
    private final WriteGate gate;
    private final LeaderTimer timer;
    private final RefusedFirstBatches refusedBatches;
    private List<PendingProduce> appendedThisTurn = new ArrayList<>(0);
    private List<PendingProduce> spare = new ArrayList<>(0);

    LeaderAppends(ReplicaContext context, LocalReplica local, ReplicaTraffic traffic, IsrTracker isr,
            LeaderTiering tiering, PendingRequests pending, LeaderTimer timer) {
        this.context = context;
        this.local = local;
        this.traffic = traffic;
        this.isr = isr;
        this.tiering = tiering;
        this.produces = pending.produces();
        this.gate = pending.gate();
        this.timer = timer;
        this.refusedBatches = new RefusedFirstBatches(local);
    }

    /** Stages a batch whose leader epoch has been checked, or refuses it. */
    void append(ProduceRequest request) {
        ProduceResult early = request.origin() == AppendOrigin.CLIENT ? precheck(request.records())
                : checkWritable(request.origin());
        if (early != null) {
            request.refuse(early);
            return;
        }
        Errors error = checkBeforeAppend(request);
        if (error != Errors.NONE) {
            refuse(request, error);
            return;
        }
        isr.beforeAppend();
        int bytes = request.records().remaining();
        switch (local.log().append(request.records(), isr.registration().leaderEpoch(), request.origin())) {
            case Appended(long first, long last, long timeMs) -> {
                countAppended(last - first + 1, bytes);
                atEndOfTurn(request, first, last, timeMs);
            }
            case Duplicate _ when hasTransactionEnded(request.records()) ->
                refuse(request, Errors.UNKNOWN_PRODUCER_ID,
                        "The sequence number belongs to a transaction that has ended.");
            case Duplicate(long first, long last, long timeMs) -> atEndOfTurn(request, first, last, timeMs);
            case Refused(Errors refusal, String sentence) -> refuse(request, refusal, sentence);
        }
    }

    /**
     * Returns whether a seeming duplicate repeats a batch of an earlier transaction. After an abort, librdkafka gives the
     * sequence numbers of unanswered batches to new records, which an acknowledgement would lose. It recovers from
     * UNKNOWN_PRODUCER_ID with a new epoch, but takes an error of the sequence as fatal.
     */
    private boolean hasTransactionEnded(ByteBuffer records) {
        RecordBatch batch = new RecordBatch().wrap(records, records.position());
        return batch.isTransactional()
                && !local.log().isInTransaction(batch.producerId(), batch.producerEpoch());
    }

    /**
     * Returns the refusal of a client's batch if the partition is read-only, or the budget admits no state for its
     * producer; otherwise null. Such a batch is not {@linkplain #recordRefused recorded}, which would take memory
     * too: its client does not retry it.
     */
    @Nullable
    ProduceResult precheck(ByteBuffer records) {
        if (isr.registration().isReadOnly())
            return ProduceResult.READ_ONLY;
        long producerId = RecordBatch.producerId(records);
        if (producerId <= RecordBatch.NO_PRODUCER_ID || local.log().hasRoomForProducer(producerId))
            return null;
        return DerivedProducerIds.isKey(producerId) ? ProduceResult.NO_ROOM_FOR_KEY
                : ProduceResult.producerBudgetFull(context.brokerId());
    }

    /**
     * Returns the result of a coordinator's batch in a read-only partition, or null in another. A marker must be
     * sent again: the partition may have been promoted, and have another leader.
     */
    private @Nullable ProduceResult checkWritable(AppendOrigin origin) {
        if (!isr.registration().isReadOnly())
            return null;
        return origin.endsTransactions() ? ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER)
                : ProduceResult.READ_ONLY;
    }

    /** Stages batches of a mirror's source, with their offsets and epochs. */
    AppendOutcome appendCopied(ByteBuffer batches) {
        isr.beforeAppend();
        int bytes = batches.remaining();
        AppendOutcome outcome = local.log().appendAsFollower(batches);
        if (outcome instanceof Appended(long first, long last, long _))
            countAppended(last - first + 1, bytes);
        return outcome;
    }

    private void countAppended(long records, int bytes) {
        traffic.appended(records, bytes);
        gate.appended(bytes);
    }

    /** A batch that is refused here is not in the log, so its producer can safely retry it. */
    private Errors checkBeforeAppend(ProduceRequest request) {
        boolean requiresCommit = request.acks() == ProduceRequest.ALL;
        boolean isClient = request.origin() == AppendOrigin.CLIENT;
        boolean needsFollowers = requiresCommit || (isClient && !isr.holdsLease());
        if (needsFollowers) {
            // A write with acks=0 never waits, so no timer would detect a stale leader for it.
            if (requiresCommit)
                isr.lease().refreshStale();
            else
                isr.lease().detectStale();
            if (isr.lease().isStale())
                return Errors.NOT_LEADER_OR_FOLLOWER;
            if (requiresCommit && isr.isUnderMinIsr())
                return Errors.NOT_ENOUGH_REPLICAS;
        }
        if (request.acks() != 0 && (needsFollowers || (isClient && local.awaitsDisk()))
                && produces.size() + appendedThisTurn.size() >= context.limits().maxWaitingProduces())
            return Errors.REQUEST_TIMED_OUT;
        // Coordinators do not wait at the gate, and would fill the memory while a disk hangs.
        if (!isClient && local.writes().isOverfull())
            return Errors.NOT_ENOUGH_REPLICAS;
        if (!hasRoom(request))
            return Errors.KAFKA_STORAGE_ERROR;
        return isClient ? refusedBatches.check(request.records()) : Errors.NONE;
    }

    /** Returns whether there is room for a batch; a duplicate needs none. */
    private boolean hasRoom(ProduceRequest request) {
        return switch (request.origin()) {
            case CLIENT -> (local.room() == Room.FOR_ALL && !tiering.isRefusing())
                    || local.log().isDuplicate(request.records());
            case COORDINATOR -> local.room() != Room.FOR_METADATA;
            // Without the marker, transactional consumers would wait for ever. It is small.
            case MARKER, LATER_MARKER -> true;
        };
    }

    void refuse(ProduceRequest request, Errors error) {
        if (request.origin() == AppendOrigin.CLIENT)
            recordRefused(request.records());
        request.refuse(error == Errors.KAFKA_STORAGE_ERROR ? tiering.withoutRoom()
                : ProduceResult
                        .failed(mayBeOutdated(request, error) ? Errors.NOT_LEADER_OR_FOLLOWER : error));
    }

    private void refuse(ProduceRequest request, Errors error, String why) {
        request.refuse(mayBeOutdated(request, error) ? ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER)
                : new ProduceResult(error, why, -1, -1, -1, tiering.logStartOffset()));
    }

    /** Returns whether a client's batch may seem wrong only because a successor has the batches before it. */
    private boolean mayBeOutdated(ProduceRequest request, Errors error) {
        return request.origin() == AppendOrigin.CLIENT && OF_PRODUCER_STATE.contains(error)
                && !isCertainToLead();
    }

    /** The lease rests on the newest image, which may have ended this epoch without the shard knowing yet. */
    private boolean isCertainToLead() {
        return isr.holdsLease()
                && !context.cluster().isLedByAnother(local.id(), isr.registration().leaderEpoch());
    }

    /** Records a client's refused batch, so that later batches of its producer are refused until it is retried. */
    void recordRefused(ByteBuffer records) {
        refusedBatches.refused(records);
    }

    /**
     * A duplicate whose offset is no longer known is answered with DUPLICATE_SEQUENCE_NUMBER, which clients treat as
     * success.
     */
    private void atEndOfTurn(ProduceRequest request, long first, long last, long timeMs) {
        Errors error = first < 0 ? Errors.DUPLICATE_SEQUENCE_NUMBER : Errors.NONE;
        ProduceResult success = new ProduceResult(error, null, first, last, timeMs, tiering.logStartOffset());
        boolean isUnbudgeted = request.listener().isUnbudgeted(request.records());
        if (isUnbudgeted)
            local.log().write();
        appendedThisTurn.add(new PendingProduce(isUnbudgeted ? request.withoutRecords() : request, success,
                isr.registration().leaderEpoch(), context.nowMs()));
    }

    /** Writes all batches of the turn at once, then answers their requests or adds them to the pending ones. */
    void write() {
        local.log().write();
        if (appendedThisTurn.isEmpty())
            return;
        // The shard may have been stuck while the metadata that ends this epoch was queued.
        if (context.cluster().isLedByAnother(local.id(), isr.registration().leaderEpoch())) {
            refuseUnwritten();
            return;
        }
        List<PendingProduce> written = appendedThisTurn;
        appendedThisTurn = spare;
        for (int i = 0; i < written.size(); i++) written(written.get(i));
        written.clear();
        spare = written;
    }

    private void written(PendingProduce produce) {
        ProduceRequest request = produce.request();
        request.listener().recordsDone();
        if (!produce.requiresCommit()
                && (request.acks() == 0 || request.origin() != AppendOrigin.CLIENT
                        || (produce.requiredOffset() <= local.replicatedOffset() && isr.holdsLease())))
            produce.succeed();
        else if (produce.requiresCommit() && isr.isUnderMinIsr() && produce.isSafeToRetry())
            produce.fail(ProduceResult.failed(Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
        else if (produce.requiredOffset() <= local.log().highWatermark())
            produce.succeed();
        else
            await(produce);
    }

    /** Completes the writes with acks=1 that have waited only for this replica's flush, or for its lease. */
    void completeLocal() {
        if (!produces.isEmpty() && isCertainToLead())
            produces.completeLocal(local.replicatedOffset());
    }

    private void await(PendingProduce produce) {
        produces.add(produce);
        timer.fireBy(Math.min(produce.sinceMs() + context.limits().quickLagMs(), produce.deadlineMs()));
    }

    /** Refuses the batches of the turn, because the log went offline or the epoch ended before they were written. */
    void refuseUnwritten() {
        List<PendingProduce> unwritten = appendedThisTurn;
        appendedThisTurn = new ArrayList<>(0);
        fail(unwritten, local.log().isOffline() ? Errors.KAFKA_STORAGE_ERROR : Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private static void fail(List<PendingProduce> unwritten, Errors error) {
        for (PendingProduce each : unwritten) {
            each.request().listener().recordsDone();
            each.fail(ProduceResult.failed(error));
        }
    }
}
