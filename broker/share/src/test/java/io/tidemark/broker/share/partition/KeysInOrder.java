package io.tidemark.broker.share.partition;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/**
 * The invariants of an ordered group: a record is given out only when the earlier ones of its key have stored decisions,
 * and none of those comes again afterwards, whichever leader a consumer asks.
 */
final class KeysInOrder {
    private final Map<String, NavigableSet<Long>> unsettled = new HashMap<>();
    private final Map<String, Long> newestDelivered = new HashMap<>();
    private final LongPredicate isSettled;

    /** @param isSettled returns whether a record has a stored decision, or is gone for good */
    KeysInOrder(LongPredicate isSettled) {
        this.isSettled = isSettled;
    }

    void appended(ModelBatch batch) {
        for (long offset = batch.first(); batch.isDeliverable() && offset <= batch.last(); offset++)
            unsettled.computeIfAbsent(batch.key(offset), _ -> new TreeSet<>()).add(offset);
    }

    void delivered(String key, long offset, boolean isOrdered) {
        if (key.equals(ModelBatch.NO_KEY))
            return;
        long newest = newestDelivered.getOrDefault(key, -1L);
        if (offset < newest)
            throw new AssertionError("record " + offset + " of key " + key + " comes after " + newest);
        if (!isOrdered)
            return;
        NavigableSet<Long> earlier = unsettled.getOrDefault(key, new TreeSet<>()).headSet(offset, false);
        earlier.removeIf(isSettled::test);
        if (!earlier.isEmpty())
            throw new AssertionError("record " + offset + " of key " + key + " overtakes " + earlier);
        newestDelivered.put(key, offset);
    }
}
