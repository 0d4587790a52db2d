package io.tidemark.broker.transaction.state;

import org.jspecify.annotations.Nullable;

/**
 * A record of the topic {@code __transaction_state}.
 *
 * @param stored the new state of the transactional id; null for a tombstone
 */
public record TransactionRecord(String transactionalId, @Nullable StoredTransaction stored) {}
