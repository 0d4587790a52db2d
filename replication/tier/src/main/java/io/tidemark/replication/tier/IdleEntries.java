package io.tidemark.replication.tier;

import io.tidemark.common.port.Shard;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Evicts the entries of a cache that nobody has used for some time, at the latest after twice that. An empty cache has no
 * timer. Owned by the shard.
 *
 * @param <T> an entry, or its name
 */
final class IdleEntries<T> {
    private final Shard shard;
    private final long idleMs;
    private final Set<T> entries;
    private final Consumer<T> evict;

    /** The entries that nobody has used since the last sweep; the cache may have removed some meanwhile. */
    private final Set<T> unused = new LinkedHashSet<>();
    private boolean isSweepScheduled;

    /** @param entries a view of the cache, from which {@code evict} removes one */
    IdleEntries(Shard shard, long idleMs, Set<T> entries, Consumer<T> evict) {
        this.shard = shard;
        this.idleMs = idleMs;
        this.entries = entries;
        this.evict = evict;
    }

    /** Notes that an entry was added or read. */
    void used(T entry) {
        unused.remove(entry);
        scheduleSweep();
    }

    private void scheduleSweep() {
        if (isSweepScheduled || entries.isEmpty())
            return;
        isSweepScheduled = true;
        shard.schedule(idleMs, this::sweep);
    }

    private void sweep() {
        List<T> idle = unused.stream().filter(entries::contains).toList();
        idle.forEach(evict);
        unused.clear();
        unused.addAll(entries);
        isSweepScheduled = false;
        scheduleSweep();
    }
}
