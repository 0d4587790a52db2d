package io.tidemark.replication.producer;

/**
 * A transaction that its marker has just ended, with at least one record in this partition.
 *
 * @param producerId the producer that wrote it
 * @param firstOffset the offset of its first record
 * @param lastOffset the offset of its marker
 * @param isAborted whether it was aborted and so belongs into the transaction index
 * @param lastStableOffset the first offset of the earliest other transaction that is still open, or the offset after
 *     the marker if there is none: up to there the transaction index is complete
 */
public record CompletedTransaction(long producerId, long firstOffset, long lastOffset, boolean isAborted,
        long lastStableOffset) {}
