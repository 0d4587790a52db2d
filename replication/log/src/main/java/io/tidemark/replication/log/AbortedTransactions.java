package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.producer.TransactionIndexCounts;
import io.tidemark.replication.producer.TransactionIndexSummary;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the aborted transactions of a log, which are in the transaction indexes of its segments. An index
 * that is corrupt, or has fewer entries than were counted ({@link TransactionIndexCounts}), is rebuilt from its segment
 * when it is used. Owned by the log's thread; blocks.
 */
final class AbortedTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(AbortedTransactions.class);

    private AbortedTransactions() {}

    /** Adds a transaction whose marker was just appended to the active segment. */
    static void add(LogState state, CompletedTransaction completed) throws IOException {
        add(state, state.segments.active(), completed);
    }

    static void add(LogState state, Segment segment, CompletedTransaction completed) throws IOException {
        state.hasDirectoryChanged = true;
        state.abortedCounts().set(segment.baseOffset(), expectedCount(state, segment) + 1);
        TransactionIndexSummary known = segment.cachedTransactions();
        try {
            segment.transactionIndex().append(aborted(completed));
            if (known != null)
                segment.cacheTransactions(known.with(aborted(completed)));
        } catch (CorruptStateFileException e) {
            rebuildCorrupt(state, segment, e);
        }
    }

    /** Removes the transactions of a segment whose markers are at {@code end} or later. */
    static void truncateTo(LogState state, Segment segment, long end) throws IOException {
        TransactionIndex index = segment.transactionIndex();
        segment.invalidateTransactions();
        if (end <= segment.baseOffset()) {
            index.reset();
            state.abortedCounts().set(segment.baseOffset(), 0);
            return;
        }
        try {
            requireComplete(state, segment, index.entryCount());
            index.truncateTo(end);
            state.abortedCounts().set(segment.baseOffset(), index.entryCount());
        } catch (CorruptStateFileException e) {
            rebuildCorrupt(state, segment, e);
        }
    }

    /** Rebuilds the indexes that lack entries, before they are read directly; returns whether all are complete. */
    static boolean completeIndexes(LogState state) throws IOException {
        for (int i = 0; i < state.segments.count(); i++) {
            Segment segment = state.segments.get(i);
            if (isComplete(state, segment))
                continue;
            segment.invalidateTransactions();
            known(state, segment);
            if (!isComplete(state, segment))
                return false;
        }
        return true;
    }

    private static boolean isComplete(LogState state, Segment segment) throws IOException {
        int expected = expectedCount(state, segment);
        return expected == 0 || segment.transactionIndex().entryCount() >= expected;
    }

    private static void requireComplete(LogState state, Segment segment, int count)
            throws IOException, CorruptStateFileException {
        int expected = expectedCount(state, segment);
        if (count < expected)
            throw new CorruptStateFileException(segment.transactionIndex().path(),
                    count + " entries instead of " + expected);
    }

    private static int expectedCount(LogState state, Segment segment) throws IOException {
        return state.abortedCounts().of(segment.baseOffset());
    }

    /** Collects the transactions with records from {@code fetchOffset} up to {@code upTo}. */
    static List<AbortedTransaction> collect(LogState state, long fetchOffset, long upTo) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (int i = firstWithAny(state, fetchOffset); i < state.segments.count(); i++) {
            if (collect(state, state.segments.get(i), fetchOffset, upTo, found))
                break;
        }
        return found;
    }

    /**
     * Collects the transactions that a reader of a region needs. Those up to the last stable offset would be too many:
     * their number grows with the log, not with the size of the read.
     */
    static List<AbortedTransaction> collect(LogState state, long fetchOffset, LogRegion region)
            throws IOException {
        if (firstWithAny(state, fetchOffset) == state.segments.count())
            return List.of();
        Segment segment = state.segments.get(state.segments.floor(region.endOffset() - 1));
        long end = segment.endOffsetBefore(region.position() + region.bytes());
        return collect(state, fetchOffset, Math.min(end, region.endOffset()));
    }

    private static int firstWithAny(LogState state, long fetchOffset) throws IOException {
        int index = Math.max(0, state.segments.floor(fetchOffset));
        while (index < state.segments.count() && known(state, state.segments.get(index)).isEmpty()) index++;
        return index;
    }

    private static boolean collect(LogState state, Segment segment, long fetchOffset, long upTo,
            List<AbortedTransaction> into) throws IOException {
        int before = into.size();
        try {
            return known(state, segment).collect(segment.transactionIndex(), fetchOffset, upTo, into);
        } catch (CorruptStateFileException e) {
            into.subList(before, into.size()).clear();
            rebuildCorrupt(state, segment, e);
        }
        try {
            return known(state, segment).collect(segment.transactionIndex(), fetchOffset, upTo, into);
        } catch (CorruptStateFileException e) {
            throw new IOException(e);
        }
    }

    private static TransactionIndexSummary known(LogState state, Segment segment) throws IOException {
        TransactionIndexSummary known = segment.cachedTransactions();
        if (known != null)
            return known;
        try {
            known = TransactionIndexSummary.of(segment.transactionIndex());
            requireComplete(state, segment, known.entryCount());
            state.abortedCounts().set(segment.baseOffset(), known.entryCount());
        } catch (CorruptStateFileException e) {
            rebuildCorrupt(state, segment, e);
            known = reread(segment);
            if (hasStagedBatches(segment))
                return known;
        }
        segment.cacheTransactions(known);
        return known;
    }

    private static TransactionIndexSummary reread(Segment segment) throws IOException {
        try {
            return TransactionIndexSummary.of(segment.transactionIndex());
        } catch (CorruptStateFileException e) {
            throw new IOException(e);
        }
    }

    private static void rebuildCorrupt(LogState state, Segment segment, CorruptStateFileException cause)
            throws IOException {
        LOG.warn("Rebuilding a transaction index: {}", cause.getMessage());
        try {
            rebuild(state, segment);
        } catch (DamagedLogException e) {
            LOG.error("Failed to rebuild a transaction index before its log is repaired: {}", e.getMessage());
        }
    }

    private static boolean hasStagedBatches(Segment segment) {
        return segment.size() > segment.writtenSize();
    }

    /**
     * Writes the index of a segment again from its batches. If some are damaged or not written yet, the count stays, so
     * that the index is rebuilt once more if it lacks their markers.
     */
    static void rebuild(LogState state, Segment segment) throws IOException {
        TransactionIndex index = segment.transactionIndex();
        segment.invalidateTransactions();
        index.reset();
        ProducerStates producers = new ProducerStates();
        long from = ProducerReplay.load(state.files, producers, segment.baseOffset());
        ProducerReplay.replay(state.segments, producers, Math.max(from, state.segments.first().baseOffset()),
                segment.baseOffset());
        List<CompletedTransaction> completed = new ArrayList<>();
        boolean isIntact = ProducerReplay.replay(segment, producers, segment.baseOffset(), Long.MAX_VALUE,
                completed::add);
        for (CompletedTransaction transaction : completed) append(index, transaction);
        if (isIntact && !hasStagedBatches(segment))
            state.abortedCounts().set(segment.baseOffset(), index.entryCount());
        state.hasDirectoryChanged = true;
    }

    private static void append(TransactionIndex index, CompletedTransaction completed) throws IOException {
        if (!completed.isAborted())
            return;
        try {
            index.append(aborted(completed));
        } catch (CorruptStateFileException e) {
            throw new IOException(e);
        }
    }

    private static AbortedTransaction aborted(CompletedTransaction completed) {
        return new AbortedTransaction(completed.producerId(), completed.firstOffset(), completed.lastOffset(),
                completed.lastStableOffset());
    }
}
