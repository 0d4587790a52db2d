package io.tidemark.replication.log;

/**
 * The part of a log that compaction has not cleaned yet.
 *
 * @param firstOffset its first offset; everything below has been compacted
 * @param endOffset the offset after it, the base offset of a segment
 * @param cleanBytes the size of the segments before it
 * @param dirtyBytes its size
 * @param isOverdue whether its oldest record is older than {@code max.compaction.lag.ms}
 */
public record DirtyPart(long firstOffset, long endOffset, long cleanBytes, long dirtyBytes,
        boolean isOverdue) {
    public DirtyPart {
        if (firstOffset >= endOffset || dirtyBytes <= 0)
            throw new IllegalArgumentException("nothing is dirty from " + firstOffset + " to " + endOffset);
    }

    /** The share of the bytes to read that are dirty, as in Kafka's {@code min.cleanable.dirty.ratio}. */
    public double ratio() {
        return (double) dirtyBytes / (double) (cleanBytes + dirtyBytes);
    }
}
