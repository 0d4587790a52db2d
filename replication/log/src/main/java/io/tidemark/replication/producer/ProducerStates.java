package io.tidemark.replication.producer;

import com.carrotsearch.hppc.LongArrayList;
import io.tidemark.common.id.Era;
import io.tidemark.replication.record.AppendOutcome;
import io.tidemark.replication.record.AppendOutcome.Refused;
import io.tidemark.replication.record.RecordBatch;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The states of a log's idempotent and transactional producers (KIP-98, KIP-360, KIP-890). A leader uses them to detect
 * duplicates, gaps and zombies; every replica uses them to determine open transactions, and so the last stable offset.
 * They are a function of the log: {@link #append} of every batch in order results in the same states on the leader, on
 * followers and after recovery, except for {@link #expire}.
 *
 * <p><b>Use.</b> A leader calls {@link #check} and, if the batch is accepted, sets its base offset and calls
 * {@link #append} before it checks the next one; if the write fails afterwards, the log is offline anyway. An append
 * cannot be undone: for a truncation, {@link #reset}, load the latest {@link ProducerSnapshot} that is not above the
 * new end, and append the batches from there on.
 *
 * <p><b>Limit.</b> Kafka retains any number of producer ids, and clients can make them up. Here, if there are too many,
 * the oldest eighth (by their last batch) of those without an open transaction is removed, which has the effect of an
 * expiration: any sequence number may follow. That depends on the log alone. {@linkplain DerivedProducerIds Idempotency
 * keys} have a limit of their own, so neither kind displaces the other. Owned by the partition's shard; takes 24 bytes
 * while there is no producer.
 */
public final class ProducerStates {
    /** The default for the maximal number of producer ids of a partition; with one batch each they take 7 MiB. */
    static final int DEFAULT_MAX_PRODUCER_IDS = 1 << 17;

    /** The greatest value for this limit: what a snapshot file has room for. */
    public static final int LARGEST_MAX_PRODUCER_IDS = 200_000;

    /** A leader admits no further idempotency key to a partition that has so many. */
    public static final int MAX_KEYS = 80_000;

    /**
     * A follower or a recovery also has keys that the leader has expired. Without the oldest eighth of this number, it
     * still has all that the leader has admitted. With five batches each, they fit into a snapshot beside the producers.
     */
    private static final int MAX_REPLAYED_KEYS = 100_000;

    /** From this transaction version on, each transaction ends with a new producer epoch (KIP-890). */
    private static final int BUMPING_TRANSACTION_VERSION = 2;

    private final int maxProducerIds;
    private @Nullable ProducerTable states;
    private @Nullable UnstableTransactions transactions;

    public ProducerStates() {
        this(DEFAULT_MAX_PRODUCER_IDS);
    }

    /**
     * Creates empty states with a limit.
     *
     * @param maxProducerIds the maximal number of producer ids, from 1 to {@link #LARGEST_MAX_PRODUCER_IDS}
     */
    public ProducerStates(int maxProducerIds) {
        if (maxProducerIds < 1 || maxProducerIds > LARGEST_MAX_PRODUCER_IDS)
            throw new IllegalArgumentException("at most " + maxProducerIds + " producer ids");
        this.maxProducerIds = maxProducerIds;
    }

    /**
     * Checks whether a leader may append a data batch from a client. A batch without a producer id is always accepted.
     * Does not check that the coordinator has begun the transaction (KIP-890). Changes nothing.
     *
     * @return the outcome if the batch must not be appended: it is a duplicate, or refused; otherwise null
     */
    public @Nullable AppendOutcome check(RecordBatch batch) {
        if (!batch.hasProducerId())
            return null;
        if (batch.isControl())
            return ProducerChecks.refused(Errors.INVALID_RECORD, batch, "sent a control batch");
        if (batch.baseSequence() < 0)
            return ProducerChecks.refused(Errors.INVALID_RECORD, batch,
                    "sent sequence number " + batch.baseSequence());
        ProducerState state = seek(batch.producerId());
        if (state == null)
            return checkNew(batch);
        if (batch.producerEpoch() == state.producerEpoch()) {
            int duplicate = state.findBatch(batch.lastSequence(), batch.lastOffsetDelta());
            if (duplicate >= 0)
                return new AppendOutcome.Duplicate(
                        state.batchLastOffset(duplicate) - state.batchOffsetDelta(duplicate),
                        state.batchLastOffset(duplicate), state.batchTimestampMs(duplicate));
            if (state.isOldDuplicate(batch.lastSequence(), batch.lastOffsetDelta()))
                return new AppendOutcome.Duplicate(ProducerState.NO_OFFSET,
                        state.batchLastOffset(0) - state.batchOffsetDelta(0) - 1, RecordBatch.NO_TIMESTAMP);
        }
        Refused refused = ProducerChecks.fenced(batch, state);
        if (refused == null)
            refused = ProducerChecks.outOfOrder(batch, state);
        if (refused == null)
            refused = ProducerChecks.outsideOfTransaction(batch, state);
        return refused;
    }

    /**
     * As {@link #check}, for a batch that this node's coordinator writes for a producer (the offsets of a transaction):
     * it has a producer epoch and no sequence numbers.
     */
    public @Nullable AppendOutcome checkFromCoordinator(RecordBatch batch) {
        if (!batch.hasProducerId())
            return null;
        ProducerState state = seek(batch.producerId());
        if (state == null)
            return checkNew(batch);
        Refused refused = ProducerChecks.fenced(batch, state);
        if (refused == null)
            refused = ProducerChecks.outsideOfTransaction(batch, state);
        return refused;
    }

    /**
     * Checks whether a leader may append a marker from a transaction coordinator. Before version 2 of transactions a
     * marker has the transaction's epoch or a later one. From version 2 on it must have a later one, so that a delayed
     * marker cannot end the next transaction; the same epoch is accepted only for a retry, or if no later one exists.
     *
     * @param transactionVersion the coordinator's transaction version, from its request
     */
    public @Nullable AppendOutcome checkMarker(RecordBatch batch, int transactionVersion) {
        TransactionMarker marker;
        try {
            marker = TransactionMarker.read(batch);
        } catch (InvalidRecordException e) {
            return ProducerChecks.refused(Errors.INVALID_RECORD, batch,
                    "received an invalid marker: " + e.getMessage());
        }
        ProducerState state = seek(batch.producerId());
        if (marker == null || state == null)
            return null;
        boolean mustBeLater = transactionVersion >= BUMPING_TRANSACTION_VERSION && state.hasOpenTransaction()
                && batch.producerEpoch() < Short.MAX_VALUE;
        int earliest = mustBeLater ? state.producerEpoch() + 1 : state.producerEpoch();
        if (batch.producerEpoch() < earliest)
            return ProducerChecks.refused(Errors.INVALID_PRODUCER_EPOCH, batch,
                    "received a marker with a stale epoch: "
                            + state.producerEpoch() + " is known, transaction version " + transactionVersion);
        if (marker.coordinatorEpoch() < state.coordinatorEpoch())
            return ProducerChecks.refused(Errors.TRANSACTION_COORDINATOR_FENCED, batch,
                    "received a marker with coordinator epoch " + marker.coordinatorEpoch() + " after "
                            + state.coordinatorEpoch());
        return null;
    }

    private @Nullable AppendOutcome checkNew(RecordBatch batch) {
        if (batch.producerEpoch() < 0)
            return ProducerChecks.refused(Errors.INVALID_PRODUCER_EPOCH, batch, "has no epoch");
        if (batch.isTransactional() && openTransactionCount() >= maxProducerIds)
            return ProducerChecks.refused(Errors.POLICY_VIOLATION, batch,
                    "would open one transaction more than the "
                            + maxProducerIds + " that a partition may have");
        return null;
    }

    /**
     * Sets the time of the producer's last write to now, after its batch was appended. The expiration counts from
     * there, since the batch's timestamps may be much older.
     */
    public void updateLastUsed(RecordBatch batch, long nowMs) {
        ProducerState state = batch.hasProducerId() ? seek(batch.producerId()) : null;
        if (state != null)
            state.setLastUsedMs(nowMs);
    }

    /**
     * Applies a batch of the log, data or control, with its base offset set. Checks nothing, since the batch has been
     * appended.
     *
     * @return the transaction that the batch ends, or null; an aborted one belongs into the transaction index
     * @throws InvalidRecordException if a producer's control batch contains no marker; nothing has changed then
     */
    public @Nullable CompletedTransaction append(RecordBatch batch) {
        if (!batch.hasProducerId())
            return null;
        if (batch.isControl())
            return appendMarker(batch);
        ProducerState state = stateOrNew(batch.producerId(), Era.of(batch.leaderEpoch()));
        state.addBatch(batch.producerEpoch(), batch.lastSequence(), batch.lastOffset(),
                batch.lastOffsetDelta(), batch.maxOrBaseTimestamp());
        if (batch.isTransactional() && !state.hasOpenTransaction()) {
            state.beginTransaction(batch.baseOffset());
            transactions().begin(batch.baseOffset());
        }
        return null;
    }

    private @Nullable CompletedTransaction appendMarker(RecordBatch batch) {
        TransactionMarker marker = TransactionMarker.read(batch);
        if (marker == null)
            return null;
        boolean isOfEarlierEra = marker.coordinatorEpoch() == TransactionMarker.NO_COORDINATOR;
        ProducerState state = stateOrNew(batch.producerId(),
                isOfEarlierEra ? era() : Era.of(batch.leaderEpoch()));
        long firstOffset = state.transactionFirstOffset();
        state.endTransaction(batch.producerEpoch(), marker.coordinatorEpoch(), marker.timestampMs());
        return firstOffset == ProducerState.NO_OFFSET ? null
                : transactions().complete(batch.producerId(), firstOffset, batch.baseOffset(),
                        marker.isAbort());
    }

    /**
     * The first offset of the earliest transaction that is open, or whose marker the high watermark has not passed;
     * {@link UnstableTransactions#NONE} if there is none. May be below the log start offset.
     */
    long firstUnstableOffset() {
        return transactions == null ? UnstableTransactions.NONE : transactions.firstOffset();
    }

    /** The offset, up to {@code endOffset}, below which all transactions have ended. */
    public long decidedUpTo(long endOffset) {
        return transactions == null ? endOffset : Math.min(endOffset, transactions.firstOpenOffset());
    }

    /** The offset below which a reader of committed records may read. */
    public long lastStableOffset(long logStartOffset, long highWatermark) {
        return Math.min(highWatermark, Math.max(logStartOffset, firstUnstableOffset()));
    }

    /** Applies a new high watermark. */
    public void onHighWatermark(long highWatermark) {
        if (transactions != null)
            transactions.removeBelow(highWatermark);
    }

    /**
     * Applies a new log start offset. As in Kafka, producers without remaining batches are kept, and so are open
     * transactions.
     */
    public void truncateFromStart(long logStartOffset) {
        onHighWatermark(logStartOffset);
    }

    /**
     * Ends the transactions that began below an offset below which all have ended: compaction may have deleted their
     * markers. A producer with a batch from that offset on is in a later transaction, and so stays in one.
     */
    public void endTransactionsBelow(long offset) {
        if (states == null || openTransactionCount() == 0)
            return;
        states.scan(state -> {
            long firstOffset = state.transactionFirstOffset();
            if (firstOffset == ProducerState.NO_OFFSET || firstOffset >= offset
                    || state.lastOffset() >= offset)
                return;
            transactions().complete(state.producerId(), firstOffset, offset - 1, false);
            state.set(state.coordinatorEpoch(), state.lastTimestampMs(), ProducerState.NO_OFFSET);
        });
    }

    /**
     * Removes the producers that have written nothing for a time, except those with an open transaction.
     *
     * @param expirationMs {@code producer.id.expiration.ms}
     * @return the number of removed producers
     */
    public int expire(long nowMs, long expirationMs) {
        return expire(false, nowMs, expirationMs);
    }

    /** As {@link #expire}, for the idempotency keys, which that leaves. */
    public int expireKeys(long nowMs, long expirationMs) {
        return keyCount() == 0 ? 0 : expire(true, nowMs, expirationMs);
    }

    private int expire(boolean ofKeys, long nowMs, long expirationMs) {
        if (states == null)
            return 0;
        Predicate<ProducerState> isExpired = state -> isRemovable(state, ofKeys)
                && isUnused(state, nowMs, expirationMs);
        int expired = states.sum(state -> isExpired.test(state) ? 1 : 0);
        if (expired > 0)
            states = expired == states.size() ? null : states.without(isExpired);
        return expired;
    }

    private static boolean isRemovable(ProducerState state, boolean ofKeys) {
        return DerivedProducerIds.isKey(state.producerId()) == ofKeys && !state.hasOpenTransaction();
    }

    /** If the time of a producer's last write is unknown, it counts from now on. */
    private static boolean isUnused(ProducerState state, long nowMs, long expirationMs) {
        if (state.lastUsedMs() == RecordBatch.NO_TIMESTAMP)
            state.setLastUsedMs(nowMs);
        return nowMs - state.lastUsedMs() >= expirationMs;
    }

    /** The {@link Era} of the cluster that has issued the producer ids; 0 if there are none. */
    public int era() {
        return states == null ? 0 : states.era();
    }

    /** Forgets the producers of another era, except those with an open transaction: their ids may be in use again. */
    public void enter(int nextEra) {
        if (states != null && states.era() != nextEra)
            states = openTransactionCount() == 0 ? null : states.inEra(nextEra);
    }

    /** Removes all states. */
    public void reset() {
        states = null;
        transactions = null;
    }

    public int producerIdCount() {
        ProducerTable table = states;
        return table == null ? 0 : table.size();
    }

    /** Returns how many of the producer ids are idempotency keys. */
    public int keyCount() {
        ProducerTable table = states;
        return table == null ? 0 : table.keyCount();
    }

    int openTransactionCount() {
        return transactions == null ? 0 : transactions.openCount();
    }

    /** The heap that the states use. It changes in steps, and not with each batch or transaction. */
    public long sizeInBytes() {
        return (states == null ? 0 : states.sizeInBytes())
                + (transactions == null ? 0 : transactions.sizeInBytes());
    }

    /** Returns the highest producer id that is not derived; -1 if there is none. Reads all states. */
    public long highestProducerId() {
        return states == null ? RecordBatch.NO_PRODUCER_ID : states.highestProducerId();
    }

    public boolean contains(long producerId) {
        return seek(producerId) != null;
    }

    /** Whether a producer has an open transaction in this epoch. */
    public boolean isInTransaction(long producerId, short epoch) {
        ProducerState state = seek(producerId);
        return state != null && state.producerEpoch() == epoch && state.hasOpenTransaction();
    }

    /** Returns a producer's state, which is valid until the states change; null if there is none. */
    public @Nullable ProducerState state(long producerId) {
        ProducerState state = seek(producerId);
        return state == null ? null : state.newView();
    }

    /** Passes all states to {@code sink}, in ascending order of their producer ids; see {@link #state}. */
    public void forEach(Consumer<ProducerState> sink) {
        if (states != null)
            states.scanById(state -> sink.accept(state.newView()));
    }

    private @Nullable ProducerState seek(long producerId) {
        return states == null ? null : states.seek(producerId);
    }

    /** Returns the states as they are now, for another thread. Copies a reference for every 128 producers. */
    public ProducerTable copy() {
        return states == null ? new ProducerTable(0) : states.copy();
    }

    /** Adds an empty state that a snapshot fills; returns null if the producer has one. */
    @Nullable
    ProducerState load(long producerId, int era) {
        return seek(producerId) == null ? add(producerId, era) : null;
    }

    /** Adds the open transaction of a loaded state; returns false if another one begins at the same offset. */
    boolean loadTransaction(ProducerState state) {
        return !state.hasOpenTransaction() || transactions().begin(state.transactionFirstOffset());
    }

    private ProducerState stateOrNew(long producerId, int era) {
        enter(era);
        ProducerState known = seek(producerId);
        return known == null ? add(producerId, era) : known;
    }

    private ProducerState add(long producerId, int era) {
        boolean isKey = DerivedProducerIds.isKey(producerId);
        int limit = isKey ? MAX_REPLAYED_KEYS : maxProducerIds;
        if (states == null)
            states = new ProducerTable(era);
        else if ((isKey ? states.keyCount() : states.size() - states.keyCount()) >= limit)
            states = withoutOldest(states, isKey, limit / 8);
        return states.add(producerId);
    }

    private static ProducerTable withoutOldest(ProducerTable all, boolean ofKeys, int count) {
        LongArrayList lastOffsets = new LongArrayList(all.size());
        all.scan(state -> {
            if (isRemovable(state, ofKeys))
                lastOffsets.add(state.lastOffset());
        });
        if (lastOffsets.isEmpty())
            return all;
        Arrays.sort(lastOffsets.buffer, 0, lastOffsets.size());
        long last = lastOffsets.get(Math.min(count, lastOffsets.size() - 1));
        return all.without(state -> isRemovable(state, ofKeys) && state.lastOffset() <= last);
    }

    private UnstableTransactions transactions() {
        if (transactions == null)
            transactions = new UnstableTransactions();
        return transactions;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        forEach(state -> text.append(state).append('\n'));
        return text.toString();
    }
}
