package io.tidemark.broker.group.state;

/**
 * An offset that takes effect once its producer's transaction commits.
 *
 * @param producerId of the transaction's producer
 */
public record PendingOffset(long producerId, CommittedOffset offset) {}
