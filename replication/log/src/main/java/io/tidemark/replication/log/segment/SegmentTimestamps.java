package io.tidemark.replication.log.segment;

import io.tidemark.replication.cold.CacheMiss;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The timestamp of a segment's first batch, and the greatest timestamp of its records. Appends update them; those of a
 * segment that was opened are read from its files on the first use. Owned by the segment's thread.
 */
public final class SegmentTimestamps {
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Segment segment;
    private long first = UNKNOWN;
    private long max = UNKNOWN;
    private long offsetOfMax;

    /**
     * Kept, since retention starts again at the first segment after each load. It would never end if it had to look up
     * more files than the shard remembers as loaded.
     */
    private long modified = UNKNOWN;

    SegmentTimestamps(Segment segment) {
        this.segment = segment;
    }

    /** The timestamp of the first batch, from which the segment's age is computed. */
    public long first() throws IOException {
        if (first == UNKNOWN && segment.writtenSize() > 0)
            first = readFirst();
        return first == UNKNOWN ? RecordBatch.NO_TIMESTAMP : first;
    }

    private long readFirst() throws IOException {
        try {
            BatchScanner scanner = segment.headers();
            return scanner.peek() == Found.BATCH ? scanner.batch().maxOrBaseTimestamp()
                    : RecordBatch.NO_TIMESTAMP;
        } catch (DamagedLogException damage) {
            return RecordBatch.NO_TIMESTAMP; // the code that reads the records reports it
        }
    }

    /** Whether {@link #max} needs no file. */
    public boolean isMaxKnown() {
        return max != UNKNOWN;
    }

    /** The greatest timestamp of the segment's records, or {@link RecordBatch#NO_TIMESTAMP}. */
    public long max() throws IOException {
        try {
            if (max == UNKNOWN)
                readMax();
            return max;
        } catch (CacheMiss miss) {
            max = UNKNOWN; // the value from the index has not been checked yet
            throw miss;
        }
    }

    private void readMax() throws IOException {
        boolean isEmpty = segment.size() == 0;
        max = isEmpty ? RecordBatch.NO_TIMESTAMP : segment.timeIndex().lastTimestamp();
        offsetOfMax = isEmpty ? segment.baseOffset() : segment.timeIndex().lastOffset();
        if (segment.writtenSize() == 0)
            return;
        if (isOfBatchAt(offsetOfMax, max))
            SegmentRepair.readNewestOfTail(segment);
        else
            SegmentRepair.rebuildIndexes(segment);
    }

    /** The last offset of the batch with the greatest timestamp. */
    public long offsetOfMax() throws IOException {
        max();
        return offsetOfMax;
    }

    /** Whether the batch at an offset has this timestamp; retention must not rely on a corrupt time index. */
    boolean isOfBatchAt(long lastOffset, long timestamp) throws IOException {
        try {
            BatchScanner found = segment.find(lastOffset);
            return found.position() < segment.writtenSize() && found.batch().lastOffset() == lastOffset
                    && found.batch().maxOrBaseTimestamp() == timestamp;
        } catch (DamagedLogException damage) {
            return true;
        }
    }

    /**
     * The time of the newest record. If compaction has left no record, it is the timestamp in the first batch's header;
     * if no producer has set a timestamp, it is the file's modification time.
     */
    public long newestMs() throws IOException {
        long newest = max();
        return newest < 0 ? oldestMs() : newest;
    }

    /** The timestamp of the first batch; the file's modification time if it has none. */
    public long oldestMs() throws IOException {
        long oldest = first();
        return oldest < 0 ? modifiedMs() : oldest;
    }

    /**
     * The file's modification time, which is when its last batch arrived; the current time if it lacks some batches, or
     * has none. A time in the future stems from a wrong clock, and must not stop retention until it is reached.
     */
    public long modifiedMs() throws IOException {
        if (modified != UNKNOWN)
            return modified;
        LogEnvironment environment = segment.files().environment();
        if (segment.size() > 0)
            environment.coldReads().requireName(segment.path());
        boolean isOnDisk = segment.writtenSize() == segment.size() && segment.size() > 0
                && environment.disk().exists(segment.path());
        if (!isOnDisk)
            return environment.clock().wallMs();
        modified = Math.min(environment.disk().modifiedMs(segment.path()), environment.clock().wallMs());
        return modified;
    }

    // ---- changes

    /** Adds the batch that is about to be staged at the segment's end. */
    void onAppend(RecordBatch batch) throws IOException {
        modified = UNKNOWN;
        if (segment.size() == 0)
            first = batch.maxOrBaseTimestamp();
        max();
        updateMax(batch);
    }

    /** Updates the greatest timestamp, which is known, with a batch of the segment. */
    void updateMax(RecordBatch batch) {
        if (batch.newestRecordMs() <= max)
            return;
        max = batch.newestRecordMs();
        offsetOfMax = batch.lastOffset();
    }

    /** Sets the greatest timestamp after a scan of the batches. */
    void setMax(long timestamp, long offset) {
        max = timestamp;
        offsetOfMax = offset;
    }

    /** Sets the timestamp of the first batch, unless it has none. */
    void setFirst(long timestamp) {
        if (timestamp >= 0)
            first = timestamp;
    }

    /** Forgets what a truncation may have removed. */
    void onTruncation() {
        modified = UNKNOWN;
        max = UNKNOWN;
        if (segment.size() == 0)
            first = UNKNOWN;
    }

    void write(ByteBuffer into) {
        into.putLong(first).putLong(max).putLong(offsetOfMax);
    }

    /**
     * Reads what {@link #write} has written at the last shutdown.
     *
     * @param areRight whether the timestamps include batches whose headers lack the greatest timestamp
     */
    void read(ByteBuffer from, boolean areRight) {
        long writtenFirst = from.getLong();
        long writtenMax = from.getLong();
        offsetOfMax = from.getLong();
        first = areRight ? writtenFirst : UNKNOWN;
        max = areRight ? writtenMax : UNKNOWN;
    }
}
