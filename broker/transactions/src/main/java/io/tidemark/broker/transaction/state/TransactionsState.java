package io.tidemark.broker.transaction.state;

import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All transactional ids of a partition of {@code __transaction_state}. Immutable; a change copies only what it affects.
 */
public final class TransactionsState {
    public static final TransactionsState EMPTY = new TransactionsState(TreePMap.empty(), TreePMap.empty());

    private final PSortedMap<String, StoredTransaction> all;
    /** Those of {@link #all} whose transaction is ongoing or prepared: usually few. */
    private final PSortedMap<String, StoredTransaction> open;

    private TransactionsState(PSortedMap<String, StoredTransaction> all,
            PSortedMap<String, StoredTransaction> open) {
        this.all = all;
        this.open = open;
    }

    /** The state of a transactional id; null if it is unknown. */
    public @Nullable StoredTransaction of(String transactionalId) {
        return all.get(transactionalId);
    }

    /** All transactional ids, sorted. */
    public NavigableMap<String, StoredTransaction> all() {
        return Collections.unmodifiableNavigableMap(all);
    }

    /** The ids whose transaction is ongoing, or whose markers may not be in all partitions. */
    public Map<String, StoredTransaction> open() {
        return Collections.unmodifiableMap(open);
    }

    TransactionsState with(TransactionRecord record) {
        String id = record.transactionalId();
        StoredTransaction stored = record.stored();
        if (stored == null)
            return new TransactionsState(all.minus(id), open.minus(id));
        boolean isOpen = stored.state() == TransactionState.ONGOING || stored.state().isPrepared();
        return new TransactionsState(all.plus(id, stored), isOpen ? open.plus(id, stored) : open.minus(id));
    }
}
