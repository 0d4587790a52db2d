package io.tidemark.replication.repair;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The part of a {@link CopyReview} that keeps each transaction with its marker. A cleaner keeps a marker for as long as
 * its own log has a batch of the transaction, so parts of two logs may not fit together. A transaction without its
 * marker would never end, or would get the outcome of its producer's next one.
 *
 * <p>It takes this log's batches first, and then the other replica's from {@link #firstOffset} on, each in order. Its
 * methods throw {@link UnusableCopyException}. Used by one thread at a time.
 */
final class TransactionReview {
    /** The most transactions that a review tracks at once. */
    static final int MAX_TRANSACTIONS = 250_000;

    /** The base offsets of the first and the last batch of a transaction. */
    private record Span(long first, long last) {}

    private final long rangeStart;
    private final long rangeEnd;
    private final boolean isInClosedSegment;

    /** By producer: this log's transactions that are open at the range's start, and whose markers may be gone. */
    private final Map<Long, Span> unconfirmed = new HashMap<>();

    /** The offsets of the markers in the range that this log's transaction index has, and the copy has not shown yet. */
    private final Set<Long> indexedMarkers = new HashSet<>();

    /** By producer: the offset of this log's first marker after the range. */
    private final Map<Long, Long> nextMarkers = new HashMap<>();

    /** By producer: the first offset in the range of a transaction that is open in the other replica. */
    private final Map<Long, Long> open = new HashMap<>();

    /** By producer and first offset: the offsets of the markers of the aborted transactions to leave out. */
    private final Map<Long, NavigableMap<Long, Long>> aborted = new HashMap<>();
    private int abortedCount;
    private long lastDamageEnd;

    /** The offset up to which the copy has a batch for each offset, and so has all markers. */
    private long gaplessTo;

    /** @param isInClosedSegment whether this log's cleaner may have removed aborted transactions from the range */
    TransactionReview(long rangeStart, long rangeEnd, boolean isInClosedSegment) {
        this.rangeStart = rangeStart;
        this.rangeEnd = rangeEnd;
        this.isInClosedSegment = isInClosedSegment;
        gaplessTo = rangeStart;
    }

    // ---- this log

    void addIndexed(AbortedTransaction entry) {
        if (entry.lastOffset() >= rangeStart && entry.lastOffset() < rangeEnd)
            indexedMarkers.add(entry.lastOffset());
        requireRoom();
    }

    void addOwn(RecordBatch batch) {
        long offset = batch.baseOffset();
        if (offset >= rangeEnd && isMarker(batch))
            nextMarkers.putIfAbsent(batch.producerId(), offset);
        else if (offset < rangeStart && isMarker(batch))
            unconfirmed.remove(batch.producerId());
        else if (offset < rangeStart && isData(batch))
            unconfirmed.merge(batch.producerId(), new Span(offset, offset),
                    (earlier, next) -> earlier.last() < lastDamageEnd ? next
                            : new Span(earlier.first(), offset));
        requireRoom();
    }

    /** Damage may hide a marker, so that the batches around it belong to two transactions. */
    void skipOwnDamage(long endOffset) {
        lastDamageEnd = endOffset;
    }

    /** The offset from which on the other replica's batches are needed. */
    long firstOffset() {
        return unconfirmed.values().stream().mapToLong(Span::first).min().orElse(rangeStart);
    }

    // ---- the other replica

    /** @param completeFrom the offset from which on this log has all batches */
    void addOther(RecordBatch batch, long completeFrom) {
        long offset = batch.baseOffset();
        if (offset <= gaplessTo && (isMarker(batch) || !batch.isControl()))
            gaplessTo = Math.max(gaplessTo, batch.nextOffset());
        if (offset >= rangeStart && isMarker(batch))
            end(batch, completeFrom);
        else if (offset < rangeStart && isData(batch))
            confirm(batch);
        else if (offset < rangeEnd && isData(batch))
            open.putIfAbsent(batch.producerId(), offset);
        requireRoom();
    }

    /** A replica that has a batch of a transaction has not removed its marker. */
    private void confirm(RecordBatch batch) {
        Span own = unconfirmed.get(batch.producerId());
        if (own != null && batch.baseOffset() >= own.first() && batch.baseOffset() <= own.last())
            unconfirmed.remove(batch.producerId());
    }

    private void end(RecordBatch control, long completeFrom) {
        long offset = control.baseOffset();
        indexedMarkers.remove(offset);
        if (offset < gaplessTo)
            unconfirmed.remove(control.producerId());
        Long first = open.remove(control.producerId());
        TransactionMarker marker = TransactionMarker.read(control);
        if (first == null || marker == null)
            return;
        boolean mayBeRemoved = offset >= rangeEnd && offset < completeFrom;
        if (marker.isAbort() && (mayBeRemoved || isInClosedSegment)) {
            aborted.computeIfAbsent(control.producerId(), _ -> new TreeMap<>()).put(first, offset);
            abortedCount++;
        } else if (mayBeRemoved && nextMarkers.getOrDefault(control.producerId(), -1L) != offset) {
            throw new UnusableCopyException("it has the transaction of offset " + first
                    + ", whose marker this log no longer has");
        }
    }

    /** Whether the marker of a transaction in the range is still to come. */
    boolean isWaiting() {
        return !open.isEmpty();
    }

    /** Checks the copy once the other replica has been read beyond the range. */
    void finish() {
        if (!indexedMarkers.isEmpty())
            throw new UnusableCopyException(
                    "it lacks the abort marker at offset " + indexedMarkers.iterator().next());
        if (!unconfirmed.isEmpty() && gaplessTo < rangeEnd)
            throw new UnusableCopyException("it lacks the transaction of offset " + firstOffset()
                    + ", so compaction may have removed that transaction's marker from it");
    }

    /**
     * Whether a batch of the copy must be left out, since this log may lack the marker that aborts it, or that marker's
     * entry in the transaction index.
     */
    boolean isAborted(RecordBatch batch) {
        NavigableMap<Long, Long> ofProducer = isData(batch) ? aborted.get(batch.producerId()) : null;
        Map.Entry<Long, Long> last = ofProducer == null ? null : ofProducer.floorEntry(batch.baseOffset());
        return last != null && batch.baseOffset() < last.getValue();
    }

    /** A batch that compaction has emptied still begins a transaction. */
    private static boolean isData(RecordBatch batch) {
        return batch.isTransactional() && !batch.isControl();
    }

    private static boolean isMarker(RecordBatch batch) {
        return batch.isControl() && batch.recordCount() > 0;
    }

    private void requireRoom() {
        if (unconfirmed.size() + indexedMarkers.size() + nextMarkers.size() + open.size()
                + abortedCount > MAX_TRANSACTIONS)
            throw new UnusableCopyException(
                    "there are more than " + MAX_TRANSACTIONS + " transactions to compare");
    }
}
