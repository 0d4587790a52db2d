package io.tidemark.replication.compaction;

import io.tidemark.replication.log.segment.SegmentBatchReader;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;

/**
 * Reads the dirty part of a log and collects the newest offset of each key, until the part ends or the table is full.
 * Ignores records of aborted transactions. Used by one thread at a time; blocks.
 */
final class KeyScan {
    private final SegmentBatchReader reader;
    private final long firstOffset;
    private final CleanedTransactionMetadata metadata;
    private final KeyOffsets newest;
    private long endOffset;
    private boolean ended;

    /**
     * @param reader the batches from the segment on that contains {@code firstOffset}
     * @param firstOffset the first offset of the dirty part
     * @param endOffset the offset after it
     */
    KeyScan(SegmentBatchReader reader, long firstOffset, long endOffset, CleanedTransactionMetadata metadata,
            KeyOffsets newest) {
        this.reader = reader;
        this.firstOffset = firstOffset;
        this.endOffset = endOffset;
        this.metadata = metadata;
        this.newest = newest;
    }

    boolean hasEnded() {
        return ended;
    }

    /** The offset below which the newest record of each key is known; valid after the scan has ended. */
    long endOffset() {
        return endOffset;
    }

    /** Reads the next batches, about {@code bytes} of them; returns the number of bytes that were read. */
    int step(int bytes) throws IOException {
        int read = 0;
        while (read < bytes && !ended) {
            RecordBatch batch = reader.next();
            if (batch == null) {
                ended = true;
                break;
            }
            read += batch.sizeInBytes();
            if (batch.nextOffset() > firstOffset)
                addBatch(batch);
        }
        return read;
    }

    private void addBatch(RecordBatch batch) throws LogCleaningAbortedException {
        if (batch.isControl()) {
            metadata.isObsoleteMarker(batch);
        } else if (!newest.hasRoomFor(batch.recordCount())) {
            if (newest.count() == 0)
                throw new LogCleaningAbortedException("log.cleaner.dedupe.buffer.size is too small for the "
                        + batch.recordCount() + " keys of one batch");
            ended = true;
            endOffset = batch.baseOffset();
        } else if (!metadata.isAborted(batch)) {
            newest.putAll(batch);
        }
    }
}
