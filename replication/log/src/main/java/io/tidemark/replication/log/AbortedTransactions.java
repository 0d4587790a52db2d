package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.CompletedTransaction;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.producer.TransactionIndexCounts;
import io.tidemark.replication.producer.TransactionIndexSummary;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the aborted transactions of a log, which are in the transaction indexes of its segments. An index
 * that is corrupt, or has fewer entries than were counted ({@link TransactionIndexCounts}), is rebuilt from its segment
 * when it is used. Owned by the log's thread; blocks.
 */
final class AbortedTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(AbortedTransactions.class);

    private final SegmentFiles files;
    private final SegmentList segments;
    private final UnsyncedChanges unsynced;
    private final LogIntegrity integrity;

    /** The sizes that the indexes must have. They are read on first use, so that a clean start does not. */
    private @Nullable TransactionIndexCounts counts;

    /** Whether a check has shown that no segment with abort markers is missing. */
    private boolean hasAllMarkers;

    AbortedTransactions(SegmentFiles files, SegmentList segments, UnsyncedChanges unsynced,
            LogIntegrity integrity) {
        this.files = files;
        this.segments = segments;
        this.unsynced = unsynced;
        this.integrity = integrity;
    }

    /** Adds a transaction whose marker is the last batch of a segment. */
    void add(Segment segment, CompletedTransaction completed) throws IOException {
        unsynced.directoryChanged();
        counts().set(segment.baseOffset(), expectedCount(segment) + 1);
        TransactionIndexSummary known = segment.cachedTransactions();
        try {
            segment.transactionIndex().append(aborted(completed));
            if (known != null)
                segment.cacheTransactions(known.with(aborted(completed)));
        } catch (CorruptStateFileException e) {
            rebuildCorrupt(segment, e);
        }
    }

    /** Removes the transactions of a segment whose markers are at {@code end} or later. */
    void truncateTo(Segment segment, long end) throws IOException {
        TransactionIndex index = segment.transactionIndex();
        segment.invalidateTransactions();
        if (end <= segment.baseOffset()) {
            index.reset();
            counts().set(segment.baseOffset(), 0);
            return;
        }
        try {
            requireComplete(segment, index.entryCount());
            index.truncateTo(end);
            counts().set(segment.baseOffset(), index.entryCount());
        } catch (CorruptStateFileException e) {
            rebuildCorrupt(segment, e);
        }
    }

    /** Removes the transactions that a truncation of the log to {@code end} has removed. */
    void truncated(long end) throws IOException {
        counts().removeFrom(segments.active().baseOffset() + 1);
        truncateTo(segments.active(), end);
    }

    /** Rebuilds the indexes that lack entries, before they are read directly; returns whether all are complete. */
    boolean completeIndexes() throws IOException {
        requireIndexNames();
        for (int i = 0; i < segments.count(); i++) {
            Segment segment = segments.get(i);
            if (isComplete(segment))
                continue;
            segment.invalidateTransactions();
            known(segment);
            if (!isComplete(segment))
                return false;
        }
        return true;
    }

    private void requireIndexNames() throws IOException {
        List<Path> indexes = new ArrayList<>();
        for (int i = 0; i < segments.count(); i++) {
            if (expectedCount(segments.get(i)) > 0)
                indexes.add(segments.get(i).transactionIndex().path());
        }
        files.environment().coldReads().requireNames(indexes);
    }

    private boolean isComplete(Segment segment) throws IOException {
        int expected = expectedCount(segment);
        return expected == 0 || segment.transactionIndex().entryCount() >= expected;
    }

    private void requireComplete(Segment segment, int count)
            throws IOException, CorruptStateFileException {
        int expected = expectedCount(segment);
        if (count < expected)
            throw new CorruptStateFileException(segment.transactionIndex().path(),
                    count + " entries instead of " + expected);
    }

    private int expectedCount(Segment segment) throws IOException {
        return counts().of(segment.baseOffset());
    }

    /** Collects the transactions with records from {@code fetchOffset} up to {@code upTo}. */
    List<AbortedTransaction> collect(long fetchOffset, long upTo) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        for (int i = firstWithAny(fetchOffset); i < segments.count(); i++) {
            if (collect(segments.get(i), fetchOffset, upTo, found))
                break;
        }
        return found;
    }

    /**
     * Collects the transactions that a reader of a region needs. Those up to the last stable offset would be too many:
     * their number grows with the log, not with the size of the read.
     */
    List<AbortedTransaction> collect(long fetchOffset, LogRegion region)
            throws IOException {
        if (firstWithAny(fetchOffset) == segments.count())
            return List.of();
        Segment segment = segments.get(segments.floor(region.endOffset() - 1));
        long end = segment.endOffsetBefore(region.position() + region.bytes());
        return collect(fetchOffset, Math.min(end, region.endOffset()));
    }

    private int firstWithAny(long fetchOffset) throws IOException {
        int index = Math.max(0, segments.floor(fetchOffset));
        while (index < segments.count() && known(segments.get(index)).isEmpty()) index++;
        return index;
    }

    private boolean collect(Segment segment, long fetchOffset, long upTo,
            List<AbortedTransaction> into) throws IOException {
        int before = into.size();
        try {
            return known(segment).collect(() -> cachedIndex(segment), fetchOffset, upTo, into);
        } catch (CorruptStateFileException e) {
            into.subList(before, into.size()).clear();
            rebuildCorrupt(segment, e);
        }
        try {
            return known(segment).collect(() -> cachedIndex(segment), fetchOffset, upTo, into);
        } catch (CorruptStateFileException e) {
            throw new IOException(e);
        }
    }

    private TransactionIndexSummary known(Segment segment) throws IOException {
        TransactionIndexSummary known = segment.cachedTransactions();
        if (known != null)
            return known;
        try {
            known = TransactionIndexSummary.of(cachedIndex(segment));
            requireComplete(segment, known.entryCount());
            counts().set(segment.baseOffset(), known.entryCount());
        } catch (CorruptStateFileException e) {
            rebuildCorrupt(segment, e);
            known = reread(segment);
            if (hasStagedBatches(segment))
                return known;
        }
        segment.cacheTransactions(known);
        return known;
    }

    private TransactionIndex cachedIndex(Segment segment) {
        TransactionIndex index = segment.transactionIndex();
        files.environment().coldReads().requireContent(index.path());
        return index;
    }

    private static TransactionIndexSummary reread(Segment segment) throws IOException {
        try {
            return TransactionIndexSummary.of(segment.transactionIndex());
        } catch (CorruptStateFileException e) {
            throw new IOException(e);
        }
    }

    private void rebuildCorrupt(Segment segment, CorruptStateFileException cause)
            throws IOException {
        try {
            segment.scanWhole(() -> {
                LOG.warn("Rebuilding a transaction index: {}", cause.getMessage());
                rebuild(segment);
            });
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
    void rebuild(Segment segment) throws IOException {
        TransactionIndex index = segment.transactionIndex();
        segment.invalidateTransactions();
        index.reset();
        ProducerStates producers = new ProducerStates();
        ProducerReplay.restore(files, segments, producers, segment.baseOffset());
        List<CompletedTransaction> completed = new ArrayList<>();
        boolean isIntact = ProducerReplay.replay(segment, producers, segment.baseOffset(), Long.MAX_VALUE,
                transaction -> {
                    if (transaction.isAborted())
                        completed.add(transaction);
                });
        // No later flush covers the index of a closed segment.
        index.replace(completed.stream().map(AbortedTransactions::aborted).toList());
        if (isIntact && !hasStagedBatches(segment))
            counts().set(segment.baseOffset(), index.entryCount());
        unsynced.directoryChanged();
    }

    private static AbortedTransaction aborted(CompletedTransaction completed) {
        return new AbortedTransaction(completed.producerId(), completed.firstOffset(), completed.lastOffset(),
                completed.lastStableOffset());
    }

    // ---- the expected number of entries

    /** Called when a compaction has written a segment's index with this many entries. */
    void replaced(long baseOffset, int count) throws IOException {
        counts().set(baseOffset, count);
    }

    /** Returns the next content of the file with the counts; null if it is up to date. */
    @Nullable
    String unwrittenCounts() {
        return counts == null ? null
                : counts.encodeIfChanged(base -> segments.hasBaseOffset(base) || mayBeMissing(base));
    }

    /** Called when a flush has written a result of {@link #unwrittenCounts}. */
    void countsWritten(@Nullable String content) {
        if (counts != null && content != null)
            counts.written(content);
    }

    /** Whether {@link #findMissingMarkers} may find something after an offset. */
    boolean mayLackMarkersAfter(long offset) {
        return !hasAllMarkers && integrity.isGapless() && offset < segments.active().baseOffset();
    }

    /** Returns the damage if a segment with abort markers is missing after an offset, or null. */
    @Nullable
    Damage findMissingMarkers(long offset) throws IOException {
        long missing = counts().firstMatching(this::mayBeMissing);
        int from = missing < 0 ? segments.count() : segments.floor(missing);
        boolean isComplete = true;
        for (int i = from; i < segments.count(); i++) {
            Damage damage = integrity.missingAfterSegment(i);
            if (damage != null && damage.offset() > offset)
                return damage;
            isComplete &= damage == null;
        }
        hasAllMarkers = isComplete;
        return null;
    }

    /** Whether a segment that began at an offset is gone although neither retention nor compaction has removed it. */
    private boolean mayBeMissing(long baseOffset) {
        return mayLackMarkersAfter(baseOffset) && baseOffset > segments.first().baseOffset()
                && !segments.hasBaseOffset(baseOffset);
    }

    private TransactionIndexCounts counts() throws IOException {
        if (counts == null) {
            files.environment().coldReads()
                    .requireContent(files.directory().resolve(TransactionIndexCounts.FILE_NAME));
            counts = TransactionIndexCounts.read(files.environment().disk(), files.directory());
        }
        return counts;
    }
}
