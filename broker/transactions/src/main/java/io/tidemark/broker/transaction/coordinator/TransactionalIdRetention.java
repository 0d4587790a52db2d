package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionsState;
import java.util.List;
import java.util.NavigableSet;

/**
 * Selects the transactional ids that have been unused for long.
 *
 * @param expirationMs how long an unused id is kept
 */
record TransactionalIdRetention(int expirationMs)
        implements
            RecordExpiry.Selection<TransactionsState, TransactionRecord> {
    @Override
    public NavigableSet<String> keys(TransactionsState state) {
        return state.ids();
    }

    @Override
    public int size(String id, TransactionsState state) {
        return 1;
    }

    @Override
    public List<TransactionRecord> expired(String id, TransactionsState state, long nowMs, int maxEntries) {
        StoredTransaction stored = state.of(id);
        return stored != null && isExpired(stored, nowMs) ? List.of(new TransactionRecord(id, null))
                : List.of();
    }

    private boolean isExpired(StoredTransaction stored, long nowMs) {
        return !stored.state().isOpen() && nowMs - stored.updatedMs() >= expirationMs;
    }
}
