package io.tidemark.replication.log.segment;

import io.tidemark.replication.log.segment.IndexFile.Field;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;

/**
 * The growth of the greatest timestamp in a segment: an entry has the greatest timestamp so far and the offset of its
 * batch; all records before that batch are older.
 *
 * <pre>
 *   0 greatest timestamp so far, ms                                   int64
 *   8 last offset of the batch that has it, less the base offset      int32
 * </pre>
 */
public final class TimeIndex {
    public static final int ENTRY_BYTES = 12;

    public static final Field TIMESTAMP = new Field(0, true);
    public static final Field OFFSET = new Field(Long.BYTES, false);

    private final IndexFile file;
    private final long baseOffset;

    TimeIndex(SegmentFiles files, long baseOffset) throws IOException {
        this.file = new IndexFile(files, baseOffset, SegmentFiles.TIME_INDEX, ENTRY_BYTES);
        this.baseOffset = baseOffset;
    }

    IndexFile file() {
        return file;
    }

    /** Adds an entry, unless the last one has the same or a later timestamp. */
    void add(long timestampMs, long offset) throws IOException {
        if (timestampMs <= lastTimestamp())
            return;
        file.next().putLong(timestampMs).putInt(Math.toIntExact(offset - baseOffset));
    }

    /** The last entry's timestamp, or {@link RecordBatch#NO_TIMESTAMP} if there is none. */
    long lastTimestamp() throws IOException {
        int count = file.count();
        return count == 0 ? RecordBatch.NO_TIMESTAMP : file.get(count - 1, TIMESTAMP);
    }

    /** The last entry's offset, or the base offset if there is none. */
    long lastOffset() throws IOException {
        int count = file.count();
        return count == 0 ? baseOffset : baseOffset + file.get(count - 1, OFFSET);
    }

    /** Returns the offset at which a search for a record of {@code timestampMs} or later may begin. */
    public long offsetBefore(long timestampMs) throws IOException {
        int entry = file.floor(timestampMs, TIMESTAMP);
        return entry < 0 ? baseOffset : baseOffset + file.get(entry, OFFSET);
    }

    /** Removes the entries with {@code offset} or a later one. */
    void truncateTo(long offset) throws IOException {
        file.truncate(file.floor(offset - 1 - baseOffset, OFFSET) + 1);
    }
}
