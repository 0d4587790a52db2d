package io.tidemark.replication.log.segment;

import io.tidemark.replication.log.segment.IndexFile.Field;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The positions of some batches of a segment by offset; the others are found by scanning from one of these.
 *
 * <pre>
 *   0 last offset of a batch, less the segment's base offset   int32
 *   4 where that batch begins in the segment                   int32
 * </pre>
 */
public final class OffsetIndex {
    public static final int ENTRY_BYTES = 8;

    /** The default of {@code index.interval.bytes}. */
    public static final int DEFAULT_INTERVAL_BYTES = 4096;

    public static final Field OFFSET = new Field(0, false);
    public static final Field POSITION = new Field(Integer.BYTES, false);

    /** Both fields as one. */
    private static final Field ENTRY = new Field(0, true);

    /** The result of {@link #entryBefore} if there is no entry. */
    static final long NO_ENTRY = -1;

    private final IndexFile file;
    private final long baseOffset;

    OffsetIndex(SegmentFiles files, long baseOffset) throws IOException {
        this.file = new IndexFile(files, baseOffset, SegmentFiles.OFFSET_INDEX, ENTRY_BYTES);
        this.baseOffset = baseOffset;
    }

    IndexFile file() {
        return file;
    }

    void add(long lastOffset, int position) throws IOException {
        ByteBuffer entry = file.next();
        entry.putInt(Math.toIntExact(lastOffset - baseOffset)).putInt(position);
    }

    /** Returns the last entry with an offset not above {@code offset}, or -1. */
    int floorByOffset(long offset) throws IOException {
        return file.floor(offset - baseOffset, OFFSET);
    }

    /** Returns the last entry with a position not above {@code position}, in its encoded form, or {@link #NO_ENTRY}. */
    long entryAtOrBefore(int position) throws IOException {
        return file.floorValue(position, POSITION, ENTRY);
    }

    long offset(int index) throws IOException {
        return baseOffset + file.get(index, OFFSET);
    }

    int position(int index) throws IOException {
        return (int) file.get(index, POSITION);
    }

    /** Returns the last entry with an offset not above {@code offset}, in its encoded form, or {@link #NO_ENTRY}. */
    long entryBefore(long offset) throws IOException {
        return file.floorValue(offset - baseOffset, OFFSET, ENTRY);
    }

    /** The offset in an encoded entry. */
    long offsetOf(long entry) {
        return baseOffset + (int) (entry >> Integer.SIZE);
    }

    /** The position in an encoded entry. */
    static int positionOf(long entry) {
        return (int) entry;
    }

    /** Returns the position at which a scan for {@code offset} must begin. */
    public int positionBefore(long offset) throws IOException {
        long entry = entryBefore(offset);
        return entry == NO_ENTRY ? 0 : positionOf(entry);
    }

    /** Removes the entries with an offset of {@code offset} or above. */
    void truncateTo(long offset) throws IOException {
        file.truncate(floorByOffset(offset - 1) + 1);
    }
}
