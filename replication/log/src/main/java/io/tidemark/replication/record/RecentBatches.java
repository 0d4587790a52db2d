package io.tidemark.replication.record;

/**
 * The positions of the last batches of the active segment. Followers, and consumers that keep up, read little else, and
 * are served without reading the file. Limited to {@value #BATCHES} batches, in 0.8 KB. Owned by the log's thread.
 */
public final class RecentBatches {
    /** A power of two. */
    public static final int BATCHES = 32;

    /** The result if a batch is not among the recent ones. */
    public static final int UNKNOWN = -1;

    private final long[] baseOffsets = new long[BATCHES];
    private final long[] lastOffsets = new long[BATCHES];
    private final int[] positions = new int[BATCHES];
    private final int[] sizes = new int[BATCHES];

    /** The number of added batches; wraps at twice the limit. */
    private int added;

    /** Adds the next batch. */
    public void add(RecordBatch batch, int position) {
        int slot = added++ & BATCHES - 1;
        baseOffsets[slot] = batch.baseOffset();
        lastOffsets[slot] = batch.lastOffset();
        positions[slot] = position;
        sizes[slot] = batch.sizeInBytes();
        if (added == 2 * BATCHES)
            added = BATCHES;
    }

    /**
     * Returns the index of the batch that contains {@code offset}, or of the first one after it, or {@link #UNKNOWN}.
     */
    public int indexOf(long offset) {
        int found = UNKNOWN;
        int oldest = Math.max(0, added - BATCHES);
        for (int i = added - 1; i >= oldest && lastOffsets[i & BATCHES - 1] >= offset; i--) found = i;
        boolean isOldest = found == oldest;
        return isOldest && baseOffsets[found & BATCHES - 1] > offset ? UNKNOWN : found;
    }

    long baseOffset(int index) {
        return baseOffsets[index & BATCHES - 1];
    }

    /** The batch's position in the segment. */
    public int position(int index) {
        return positions[index & BATCHES - 1];
    }

    public int sizeInBytes(int index) {
        return sizes[index & BATCHES - 1];
    }
}
