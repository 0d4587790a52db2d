package io.tidemark.replication.record;

import org.jspecify.annotations.Nullable;

/**
 * Searches for the next record from an offset on, among the headers of the batches that are added in their order. Skips
 * transaction markers, and batches that compaction has emptied: a consumer gets nothing from them. Owned by one thread.
 */
public final class NextRecordSearch {
    /** The maximum number of batches without records that one search skips. */
    public static final int MAX_SKIPPED = 64;

    private final long from;
    private final long upTo;
    private long searchedTo;
    private int skipped;

    /** @param upTo the offset from which on the consumer may not read */
    public NextRecordSearch(long from, long upTo) {
        this.from = from;
        this.upTo = upTo;
        searchedTo = from;
    }

    /** Adds the next batch; returns the result if the search ends with it. */
    public @Nullable NextRecordTime add(RecordBatch batch) {
        if (batch.baseOffset() >= upTo)
            return nothingFound();
        if (batch.lastOffset() < from)
            return null;
        searchedTo = Math.max(searchedTo, batch.nextOffset());
        if (!batch.isControl() && !batch.isEmptied())
            return new NextRecordTime(from, searchedTo, batch.maxOrBaseTimestamp());
        return ++skipped < MAX_SKIPPED ? null : nothingFound();
    }

    /** Returns the result when there are no more batches: the offsets up to the last one have no record. */
    public NextRecordTime nothingFound() {
        return new NextRecordTime(from, searchedTo, NextRecordTime.NO_RECORD);
    }
}
