package io.tidemark.broker.scheduler;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys that clients have written and that the {@link ScheduleIndex} does not show yet, since it follows the high
 * watermark. Each is that of a pending or a newly admitted schedule, so the budget bounds their number. Owned by the shard.
 */
final class UnreplayedWrites {
    /**
     * @param targets of the key's schedules that are not replayed
     * @param isCancelled whether its last record is a tombstone
     */
    private record UnreplayedKey(long endOffset, Set<String> targets, boolean isCancelled) {}

    /** In the order of the log. */
    private final SequencedMap<ScheduleId, UnreplayedKey> keys = new LinkedHashMap<>();

    /**
     * Adds a record that is about to be appended.
     *
     * @param target null for a tombstone
     * @param endOffset the offset after its batch
     */
    void add(ScheduleId id, @Nullable String target, long endOffset) {
        Set<String> targets = new HashSet<>(targetsOf(id));
        if (target != null)
            targets.add(target);
        keys.putLast(id, new UnreplayedKey(endOffset, Set.copyOf(targets), target == null));
    }

    /** @param isReplayed whether the index has all records below an offset */
    void removeReplayed(LongPredicate isReplayed) {
        while (!keys.isEmpty() && isReplayed.test(keys.firstEntry().getValue().endOffset()))
            keys.pollFirstEntry();
    }

    boolean contains(ScheduleId id) {
        return keys.containsKey(id);
    }

    boolean isCancelled(ScheduleId id) {
        UnreplayedKey key = keys.get(id);
        return key != null && key.isCancelled();
    }

    Set<String> targetsOf(ScheduleId id) {
        UnreplayedKey key = keys.get(id);
        return key == null ? Set.of() : key.targets();
    }
}
