package io.tidemark.replication.repair;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.compaction.KeyOffsets;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that another replica's copy of a range brings no deleted key back into a compacted log. Each replica keeps
 * a tombstone for as long as it has the key's values, but parts of two replicas need not:
 *
 * <ul>
 *   <li>The copy may have a value whose tombstone this log has removed after the range. The other replica still has that
 *       one, so it is read up to this log's last gap, and such values are left out.
 *   <li>The copy may lack the tombstone of a value that this log has before the range, unless this log is compacted
 *       beyond the range. Then the other replica has no record of that key. That is no evidence on which to delete the
 *       value, so the copy is refused.
 * </ul>
 *
 * A {@link TransactionReview} does the same for the markers of transactions.
 *
 * <p>{@link #stage} determines whether {@link #read}, {@link #accept} or {@link #filter} is next. These block, and throw
 * {@link UnusableCopyException}. Used by one thread at a time.
 */
final class CopyReview implements AutoCloseable {
    /** The largest table of keys in bytes: enough for four million. */
    static final long MAX_TABLE_BYTES = 128L << 20;

    /** The next step. */
    enum Stage {
        /** Reading this log, for its last gap, its tombstones and its transactions. */
        READING,
        /** Requesting the other replica's batches from {@link #nextOffset} to {@link #endOffset}. */
        REQUESTING,
        /** Reading this log up to the range, for keys that the other replica lacks. */
        COMPARING,
        /** None: the copy can be filtered. */
        DONE
    }

    private final int brokerId;
    private final long rangeStart;
    private final long rangeEnd;
    private final long logStartOffset;
    private final long logEndOffset;
    private final long highWatermark;
    private final long maxTableBytes;
    private final boolean comparesKeys;
    private final LeaderEpochs epochs;
    private final IntactBatches own;
    private final IntactBatches earlier;
    private final CommittedBatches ownCommitted = new CommittedBatches(
            batch -> requireRoom(known().putTombstones(batch)));
    private final CommittedBatches otherCommitted = new CommittedBatches(this::addCommitted);
    private final CommittedBatches earlierCommitted = new CommittedBatches(this::requireKnownKeys);
    private final TransactionReview transactions;

    /** The transaction indexes of the segments with a part of the range. */
    private final List<TransactionIndex> indexes;

    /** The other replica's tombstones between the range and the last gap. */
    private @Nullable KeyOffsets deleted;

    /** This log's tombstones, and all keys of the other replica. */
    private @Nullable KeyOffsets known;
    private Stage stage = Stage.READING;

    /** The offset from which on compaction has removed nothing from this log; at least the range's end. */
    private long completeFrom;
    private long next;

    /** Whether the other replica's last batch has the leader epoch that this log has there, and so its history. */
    private boolean isSameHistory = true;

    /**
     * Begins a review; on the log's thread, which must keep its segments until {@link #close}.
     *
     * @param comparesKeys the result of {@link #mayLackTombstones}
     */
    CopyReview(PartitionLog log, int brokerId, long rangeStart, long rangeEnd, boolean comparesKeys,
            long maxTableBytes) {
        this.brokerId = brokerId;
        this.rangeStart = rangeStart;
        this.rangeEnd = rangeEnd;
        this.comparesKeys = comparesKeys;
        this.maxTableBytes = maxTableBytes;
        logStartOffset = log.logStartOffset();
        logEndOffset = log.logEndOffset();
        highWatermark = log.highWatermark();
        epochs = log.copyOfEpochs();
        List<Expected> all = new LogRestoration(log).all();
        own = new IntactBatches(all);
        transactions = new TransactionReview(rangeStart, rangeEnd, !log.isInActiveSegment(rangeStart));
        indexes = all.stream()
                .filter(each -> each.segment().baseOffset() < rangeEnd
                        && each.segment().endOffset() > rangeStart)
                .map(each -> TransactionIndex.in(each.disk(), log.directory(), each.segment().baseOffset()))
                .toList();
        earlier = new IntactBatches(
                all.stream().filter(each -> each.segment().baseOffset() < rangeStart).toList());
        completeFrom = rangeEnd;
        next = rangeEnd;
    }

    /** Whether a log needs reviews. In others a record without a value deletes nothing. */
    static boolean isNeeded(PartitionLog log) {
        return log.config().compaction().isOn() || log.cleanedUpTo() > 0;
    }

    /** Whether compaction has removed records from a copy, which this log has not applied to its earlier ones. */
    static boolean mayLackTombstones(PartitionLog log, RepairRequest request, RepairResponse.Batches copy) {
        if (request.firstOffset() <= log.logStartOffset() || log.cleanedUpTo() >= request.endOffset())
            return false;
        long expected = request.firstOffset();
        for (RecordBatch batch : batchesOf(copy.records())) {
            if (batch.baseOffset() > expected || !isComplete(batch))
                return true;
            expected = batch.nextOffset();
        }
        return copy.endOffset() != RepairResponse.MORE && expected < request.endOffset();
    }

    private static boolean isComplete(RecordBatch batch) {
        return batch.recordCount() > batch.lastOffsetDelta();
    }

    private static List<RecordBatch> batchesOf(ByteBuffer records) {
        List<RecordBatch> batches = new ArrayList<>();
        int end = FollowerChecks.wholeBatches(records, new RecordBatch());
        for (int at = records.position(); at < end; at += batches.getLast().sizeInBytes())
            batches.add(new RecordBatch().wrap(records, at));
        return batches;
    }

    /** Whether a request is for the rest of a range whose copy has passed this review. */
    boolean isContinuedBy(RepairRequest request) {
        return stage == Stage.DONE && request.firstOffset() >= rangeStart && request.endOffset() == rangeEnd;
    }

    int brokerId() {
        return brokerId;
    }

    long rangeStart() {
        return rangeStart;
    }

    boolean comparesKeys() {
        return comparesKeys;
    }

    Stage stage() {
        return stage;
    }

    long nextOffset() {
        return next;
    }

    long endOffset() {
        return Math.max(completeFrom, highWatermark);
    }

    // ---- this log

    /** Reads the next piece of this log. */
    void read() {
        guarded(() -> {
            if (stage == Stage.READING)
                readOwn();
            else
                compare();
        });
    }

    private void readOwn() throws IOException {
        if (own.step(this::addOwn, this::skipOwnDamage))
            return;
        if (next < logEndOffset)
            completeFrom = logEndOffset;
        for (TransactionIndex each : indexes) entriesOf(each).forEach(transactions::addIndexed);
        next = comparesKeys ? logStartOffset : Math.max(logStartOffset, transactions.firstOffset());
        stage = Stage.REQUESTING;
    }

    private void skipOwnDamage(long endOffset) {
        next = Math.max(next, endOffset);
        transactions.skipOwnDamage(endOffset);
    }

    private List<AbortedTransaction> entriesOf(TransactionIndex index) throws IOException {
        List<AbortedTransaction> entries = new ArrayList<>();
        try {
            index.collect(rangeStart, rangeEnd, Integer.MAX_VALUE, entries);
            return Collections.unmodifiableList(entries);
        } catch (CorruptStateFileException rebuiltBeforeUse) {
            return List.of();
        }
    }

    private void addOwn(RecordBatch batch) throws IOException {
        if (comparesKeys)
            ownCommitted.add(batch);
        if (batch.nextOffset() > logStartOffset)
            transactions.addOwn(batch);
        if (batch.baseOffset() < rangeEnd)
            return;
        if (!isComplete(batch))
            completeFrom = batch.nextOffset();
        else if (batch.baseOffset() > next)
            completeFrom = batch.baseOffset();
        next = batch.nextOffset();
    }

    private void compare() throws IOException {
        boolean hasMore = earlier.step(batch -> {
            if (batch.baseOffset() < rangeStart && batch.nextOffset() > logStartOffset)
                earlierCommitted.add(batch);
        }, _ -> {});
        if (hasMore)
            return;
        earlierCommitted.commitAll();
        stage = Stage.DONE;
    }

    private void requireKnownKeys(RecordBatch batch) throws IOException {
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                long offset = batch.baseOffset() + in.offsetDelta();
                long keyBytes = in.number();
                if (keyBytes >= 0 && known().offsetOf(in, keyBytes) < offset && in.number() >= 0
                        && offset >= logStartOffset)
                    throw new UnusableCopyException("it lacks the key of offset " + offset
                            + ", so compaction may have removed that key's tombstone from it");
                in.skipRemaining();
            }
        }
    }

    // ---- the other replica

    /** Takes the other replica's batches from {@link #nextOffset} on. */
    void accept(RepairResponse.Batches response) {
        long before = next;
        guarded(() -> {
            for (RecordBatch batch : batchesOf(response.records())) addOther(batch);
        });
        boolean isPastGaps = completeFrom > rangeEnd ? next > completeFrom : next >= rangeEnd;
        boolean isEnough = !comparesKeys && isPastGaps && !otherCommitted.isWaiting()
                && !transactions.isWaiting();
        boolean isLast = isEnough || next >= endOffset() || response.endOffset() != RepairResponse.MORE;
        if (!isLast && next <= before)
            throw new UnusableCopyException("it has sent no batch from offset " + before + " on");
        if (!isLast)
            return;
        if (!isSameHistory)
            throw new UnusableCopyException("it has another leader epoch before offset " + next);
        transactions.finish();
        stage = comparesKeys ? Stage.COMPARING : Stage.DONE;
    }

    private void addOther(RecordBatch batch) throws IOException {
        requireIntact(batch);
        next = batch.nextOffset();
        int epoch = epochs.epochFor(batch.baseOffset());
        isSameHistory = epoch < 0 || batch.leaderEpoch() < 0 || batch.leaderEpoch() == epoch;
        transactions.addOther(batch, completeFrom);
        if (comparesKeys || batch.isControl()
                || (batch.baseOffset() >= rangeEnd && batch.baseOffset() < completeFrom))
            otherCommitted.add(batch);
    }

    private void addCommitted(RecordBatch batch) throws IOException {
        if (comparesKeys)
            requireRoom(known().putAll(batch));
        if (batch.baseOffset() < rangeEnd || batch.baseOffset() >= completeFrom)
            return;
        if (deleted == null)
            deleted = new KeyOffsets(maxTableBytes, 2 * (completeFrom - rangeEnd));
        requireRoom(deleted.putTombstones(batch));
    }

    /** Returns a part of the copy without the records that are deleted after the range, or aborted. */
    ByteBuffer filter(ByteBuffer records) {
        List<ByteBuffer> kept = new ArrayList<>();
        guarded(() -> {
            for (RecordBatch batch : batchesOf(records)) kept.add(filter(batch));
        });
        ByteBuffer all = ByteBuffer.allocate(kept.stream().mapToInt(ByteBuffer::remaining).sum());
        kept.forEach(all::put);
        return all.flip();
    }

    private ByteBuffer filter(RecordBatch batch) throws IOException {
        requireIntact(batch);
        ByteBuffer whole = batch.buffer().slice(batch.position(), batch.sizeInBytes());
        if (transactions.isAborted(batch))
            return ByteBuffer.allocate(0);
        if (batch.isControl() || batch.recordCount() == 0)
            return whole;
        BitSet retained = notDeleted(batch);
        if (retained.isEmpty())
            return batch.isTransactional() ? ByteBuffer.allocate(0) : BatchRewrite.emptied(batch);
        return retained.cardinality() == batch.recordCount() ? whole
                : BatchRewrite.retaining(batch, retained, batch.deleteHorizonMs());
    }

    private BitSet notDeleted(RecordBatch batch) throws IOException {
        BitSet retained = new BitSet();
        retained.set(0, batch.recordCount());
        KeyOffsets tombstones = deleted;
        if (tombstones == null || tombstones.count() == 0)
            return retained;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                long keyBytes = in.number();
                if (keyBytes >= 0 && tombstones.offsetOf(in, keyBytes) >= rangeEnd)
                    retained.clear(i);
                in.skipRemaining();
            }
        }
        return retained;
    }

    // ---- bounds and failures

    private KeyOffsets known() {
        if (known == null)
            known = new KeyOffsets(maxTableBytes, 2 * (logEndOffset - logStartOffset));
        return known;
    }

    private void requireRoom(boolean hadRoom) {
        if (!hadRoom)
            throw new UnusableCopyException("the keys to compare exceed " + maxTableBytes + " bytes");
    }

    private static void requireIntact(RecordBatch batch) {
        if (batch.magic() != RecordBatch.MAGIC || !batch.isIntact())
            throw new UnusableCopyException("it has sent a damaged " + batch);
    }

    /** Decompressors throw any exception, and an {@link IOException} would count as a failure of the disk. */
    private static void guarded(IoAction step) {
        try {
            step.run();
        } catch (UnusableCopyException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new UnusableCopyException("records cannot be read: " + e);
        }
    }

    /** Closes the files, and frees the tables. */
    @Override
    public void close() throws IOException {
        if (deleted != null)
            deleted.close();
        if (known != null)
            known.close();
        deleted = null;
        known = null;
        own.close();
        earlier.close();
    }

    /** Returns the offset after the last whole batch. */
    static long endOf(ByteBuffer records) {
        return batchesOf(records).getLast().nextOffset();
    }
}
