package io.tidemark.replication.log.segment;

import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;

/**
 * Rebuilds a segment's two indexes during a scan of its batches, and sets the segment's size and timestamps at the end.
 */
public final class IndexBuilder implements AutoCloseable {
    private final Segment segment;
    private final int indexIntervalBytes;
    private long firstTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;
    private long offsetOfMaxTimestamp;
    private int sinceIndexEntry;
    private int end;

    /** Creates a builder for a segment whose indexes are empty. */
    public IndexBuilder(Segment segment, int indexIntervalBytes) {
        this.segment = segment;
        this.indexIntervalBytes = indexIntervalBytes;
        this.offsetOfMaxTimestamp = segment.baseOffset();
    }

    /** Adds a batch that begins at {@code position} of the segment. */
    public void add(RecordBatch batch, int position) throws IOException {
        if (end == 0)
            firstTimestamp = batch.maxOrBaseTimestamp();
        if (batch.newestRecordMs() > maxTimestamp) {
            maxTimestamp = batch.newestRecordMs();
            offsetOfMaxTimestamp = batch.lastOffset();
        }
        if (sinceIndexEntry > indexIntervalBytes) {
            segment.offsetIndex().add(batch.lastOffset(), position);
            segment.timeIndex().add(maxTimestamp, offsetOfMaxTimestamp);
            sinceIndexEntry = 0;
        }
        sinceIndexEntry += batch.sizeInBytes();
        end = position + batch.sizeInBytes();
    }

    /** Sets the segment's timestamps and its size, which is that of the file, including damaged parts. */
    @Override
    public void close() {
        segment.applyScan(sinceIndexEntry);
        segment.timestamps().setFirst(firstTimestamp);
        segment.timestamps().setMax(maxTimestamp, offsetOfMaxTimestamp);
    }
}
