package io.tidemark.replication.record;

/**
 * The positions of the last batches of the active segment. Followers, and consumers that keep up, read little else, and
 * are served without reading the file. Limited to {@value #BATCHES} batches, in 0.3 KB. Owned by the log's thread.
 */
public final class RecentBatches {
    /** A power of two. */
    public static final int BATCHES = 32;

    /** The result if a batch is not among the recent ones. */
    public static final int UNKNOWN = -1;

    /** Unsigned, and relative to {@link #baseOffset}; the offsets of a segment fit. */
    private final int[] lastOffsets = new int[BATCHES];
    private final int[] positions = new int[BATCHES];

    /** The base offset of the first batch that was added. */
    private long baseOffset;
    /** Lower offsets may be in batches that are no longer known. */
    private long firstKnownOffset;
    private int endPosition;

    /** The number of added batches; wraps at twice the limit. */
    private int added;

    /** Adds the next batch, which begins where the previous one ends. */
    public void add(RecordBatch batch, int position) {
        if (added == 0) {
            baseOffset = batch.baseOffset();
            firstKnownOffset = baseOffset;
        } else if (added >= BATCHES) {
            firstKnownOffset = lastOffset(added - BATCHES) + 1;
        }
        int slot = added++ & BATCHES - 1;
        lastOffsets[slot] = (int) (batch.lastOffset() - baseOffset);
        positions[slot] = position;
        endPosition = position + batch.sizeInBytes();
        if (added == 2 * BATCHES)
            added = BATCHES;
    }

    /**
     * Returns the index of the batch that contains {@code offset}, or of the first one after it, or {@link #UNKNOWN}.
     */
    public int indexOf(long offset) {
        if (offset < firstKnownOffset)
            return UNKNOWN;
        int found = UNKNOWN;
        int oldest = Math.max(0, added - BATCHES);
        for (int i = added - 1; i >= oldest && lastOffset(i) >= offset; i--) found = i;
        return found;
    }

    private long lastOffset(int index) {
        return baseOffset + Integer.toUnsignedLong(lastOffsets[index & BATCHES - 1]);
    }

    /** The batch's position in the segment. */
    public int position(int index) {
        return positions[index & BATCHES - 1];
    }

    public int sizeInBytes(int index) {
        return (index == added - 1 ? endPosition : position(index + 1)) - position(index);
    }
}
