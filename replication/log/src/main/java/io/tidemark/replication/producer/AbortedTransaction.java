package io.tidemark.replication.producer;

/**
 * An aborted transaction of one partition; readers of committed records skip its records.
 *
 * @param producerId the producer that wrote it
 * @param firstOffset the offset of its first record
 * @param lastOffset the offset of its marker
 * @param lastStableOffset the first offset of the earliest transaction that was still open when this one ended, or the
 *     offset after the marker if there was none; no transaction that ended later began before it. A follower of Kafka
 *     also counts the transactions that begin later in the same fetch response, so its value may be beyond the marker
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
