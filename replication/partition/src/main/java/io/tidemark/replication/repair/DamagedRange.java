package io.tidemark.replication.repair;

/**
 * Bytes of a segment that are not intact batches, or offsets without a batch.
 *
 * @param position where the intact batches before it end
 * @param firstOffset the offset after those
 * @param endPosition the position of the next intact batch, or the segment's size
 * @param endOffset the base offset of that batch, or the segment's end offset
 * @param reason a short description of the damage
 */
public record DamagedRange(int position, long firstOffset, int endPosition, long endOffset, String reason) {
    /** Returns whether no bytes are damaged: the log just has no records at these offsets. */
    public boolean isGap() {
        return position == endPosition;
    }
}
