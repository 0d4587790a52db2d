package io.tidemark.broker.transaction.state;

import io.tidemark.common.metadata.record.TopicHistory;
import org.jspecify.annotations.Nullable;

/**
 * A record of the topic {@code __transaction_state}.
 *
 * @param stored the new state of the transactional id; null for a tombstone
 * @param markerCopy set only in a record that {@link #copyOf} has created
 */
public record TransactionRecord(String transactionalId, @Nullable StoredTransaction stored,
        @Nullable TopicHistory markerCopy) {
    public TransactionRecord(String transactionalId, @Nullable StoredTransaction stored) {
        this(transactionalId, stored, null);
    }

    /**
     * Returns a copy of a marker that the metadata keeps for a deleted topic. It changes no state, and only a recovery
     * of the quorum reads it.
     *
     * @param marker a history with one deletion, which has one marker
     */
    public static TransactionRecord copyOf(TopicHistory marker) {
        return new TransactionRecord("", null, marker);
    }
}
