package io.tidemark.replication.cursor;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * Moves over the whole batches of one read. A read ends at its limit of bytes, so its last batch may be partial; the
 * cursor ends before that one. It verifies a batch only when asked, since some readers need only the headers.
 */
public final class BatchCursor {
    /** Headers are read in doubling steps between these sizes, so that a reader of few batches reads little. */
    private static final int MIN_WINDOW_BYTES = 4 << 10;
    private static final int MAX_WINDOW_BYTES = 64 << 10;

    private final RecordBatch batch = new RecordBatch();
    private final AbortedRanges aborted;
    private final int bytes;

    /** Null if all bytes are in the window. */
    private final @Nullable LogRegion region;
    private ByteBuffer window;
    private int windowStart;
    private int position;
    private int nextPosition;
    private boolean isAborted;
    private boolean isMalformed;

    private BatchCursor(ByteBuffer window, @Nullable LogRegion region, AbortedRanges aborted) {
        this.window = window;
        this.region = region;
        this.aborted = aborted;
        bytes = region == null ? window.limit() : region.bytes();
    }

    /** Returns a cursor for the remaining bytes of a buffer, whose position does not change. */
    public static BatchCursor of(ByteBuffer batches, AbortedRanges aborted) {
        return new BatchCursor(batches.slice(), null, aborted);
    }

    /** Returns a cursor for which no batch is aborted. */
    public static BatchCursor of(ByteBuffer batches) {
        return of(batches, AbortedRanges.NONE);
    }

    /** Returns a cursor for the records of a response to Fetch. */
    public static BatchCursor of(FetchResponseData.PartitionData response) {
        return of(((MemoryRecords) response.records()).buffer(), AbortedRanges.ofResponse(response));
    }

    /** Returns a cursor that reads only headers, and leaves the records in the file. The caller releases the region. */
    public static BatchCursor ofHeaders(LogRegion region, List<AbortedTransaction> aborted) {
        return new BatchCursor(ByteBuffer.allocate(0), region, AbortedRanges.ofIndex(aborted));
    }

    /**
     * Moves to the next batch, and returns whether there is a whole one.
     *
     * @throws UncheckedIOException if a header cannot be read from its file
     */
    public boolean next() {
        position = nextPosition;
        int left = bytes - position;
        if (left < RecordBatch.HEADER_BYTES)
            return false;
        if (region != null && position - windowStart > window.limit() - RecordBatch.HEADER_BYTES)
            moveWindow(region);
        int size = batch.wrap(window, position - windowStart).sizeInBytes();
        isMalformed = size < RecordBatch.HEADER_BYTES;
        if (isMalformed || size > left)
            return false;
        nextPosition += size;
        isAborted = aborted.covers(batch);
        return true;
    }

    private void moveWindow(LogRegion file) {
        if (window.capacity() < MAX_WINDOW_BYTES)
            window = ByteBuffer.allocate(Math.max(MIN_WINDOW_BYTES, 2 * window.capacity()));
        try {
            file.read(window.clear(), position, Math.min(window.capacity(), bytes - position));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        window.flip();
        windowStart = position;
    }

    /** Returns a view of the current batch, which is valid until {@link #next}. */
    public RecordBatch batch() {
        return batch;
    }

    /** Returns the number of bytes before the current batch; at the end, the size of all whole batches. */
    public int position() {
        return position;
    }

    /** Returns whether the current batch has records of an aborted transaction. */
    public boolean isAborted() {
        return isAborted;
    }

    /** Returns whether a consumer gets records from the current batch: it is no marker, and not aborted or emptied. */
    public boolean hasVisibleRecords() {
        return !isAborted && !batch.isControl() && !batch.isEmptied();
    }

    /** Returns whether the current batch has the right format and checksum. Not for a cursor of headers. */
    public boolean isIntact() {
        return batch.magic() == RecordBatch.MAGIC && batch.isIntact();
    }

    /** Returns whether the cursor has ended at a batch with an impossible length. */
    public boolean isMalformed() {
        return isMalformed;
    }
}
