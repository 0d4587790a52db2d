package io.tidemark.broker.transaction.state;

import java.util.Collections;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All transactional ids of a partition of {@code __transaction_state}. Immutable; a change copies only what it affects.
 */
public final class TransactionsState {
    public static final TransactionsState EMPTY = new TransactionsState(TreePMap.empty(), TreePMap.empty(),
            0);

    /** A node of the map, and a string without its characters. */
    private static final int ID_BYTES = 84;

    private final PSortedMap<String, TransactionEntry> all;
    /** Those of {@link #all} whose transaction is ongoing or prepared: usually few. */
    private final PSortedMap<String, StoredTransaction> open;
    private final long sizeInBytes;

    private TransactionsState(PSortedMap<String, TransactionEntry> all,
            PSortedMap<String, StoredTransaction> open, long sizeInBytes) {
        this.all = all;
        this.open = open;
        this.sizeInBytes = sizeInBytes;
    }

    /** The state of a transactional id; null if it is unknown. */
    public @Nullable StoredTransaction of(String transactionalId) {
        TransactionEntry entry = all.get(transactionalId);
        return entry == null ? null : entry.stored();
    }

    /** All transactional ids, sorted. */
    public NavigableSet<String> ids() {
        return all.navigableKeySet();
    }

    /** Passes all transactional ids and their states to {@code sink}, sorted. */
    public void forEach(BiConsumer<String, StoredTransaction> sink) {
        all.forEach((id, entry) -> sink.accept(id, entry.stored()));
    }

    /** The ids whose transaction is ongoing, or whose markers may not be in all partitions. */
    public NavigableMap<String, StoredTransaction> open() {
        return Collections.unmodifiableNavigableMap(open);
    }

    /** Estimates the heap of this state. */
    public long sizeInBytes() {
        return sizeInBytes;
    }

    /** Estimates the heap of an id that has not begun a transaction. */
    public static long sizeOfNew(String transactionalId) {
        return sizeOf(transactionalId) + TransactionEntry.Idle.BYTES;
    }

    private static long sizeOf(String id) {
        boolean isLatin1 = id.chars().allMatch(each -> each <= 0xff);
        return ID_BYTES + (long) id.length() * (isLatin1 ? 1 : Character.BYTES);
    }

    TransactionsState with(TransactionRecord record) {
        String id = record.transactionalId();
        StoredTransaction stored = record.stored();
        TransactionEntry before = all.get(id);
        if (stored == null)
            return before == null ? this
                    : new TransactionsState(all.minus(id), open.minus(id),
                            sizeInBytes - sizeOf(id) - before.sizeInBytes());
        TransactionEntry entry = TransactionEntry.of(stored);
        return new TransactionsState(all.plus(id, entry),
                stored.state().isOpen() ? open.plus(id, stored) : open.minus(id),
                sizeInBytes + entry.sizeInBytes() + (before == null ? sizeOf(id) : -before.sizeInBytes()));
    }
}
