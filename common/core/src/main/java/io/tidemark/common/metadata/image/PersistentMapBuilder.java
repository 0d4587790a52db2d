package io.tidemark.common.metadata.image;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Collects changes to a persistent map in hash maps, so that reads and writes are cheap until the result is built; that
 * costs one update per change, or one pass over the map where that is less. Owned by one thread.
 */
final class PersistentMapBuilder<K extends Comparable<? super K>, V> {
    /** The map is rebuilt if at least one in this many entries changed. */
    private static final int REBUILD_FROM = 8;

    private final TreePMap<K, V> start;
    private final Map<K, V> written = new HashMap<>();
    private final Set<K> removed = new HashSet<>();

    PersistentMapBuilder(TreePMap<K, V> start) {
        this.start = start;
    }

    @Nullable
    V get(K key) {
        V value = written.get(key);
        if (value != null)
            return value;
        return removed.contains(key) ? null : start.get(key);
    }

    void put(K key, V value) {
        written.put(key, value);
        if (!removed.isEmpty())
            removed.remove(key);
    }

    void remove(K key) {
        written.remove(key);
        removed.add(key);
    }

    TreePMap<K, V> build() {
        int changes = written.size() + removed.size();
        if (changes == 0)
            return start;
        if ((long) changes * REBUILD_FROM >= start.size()) {
            TreeMap<K, V> all = new TreeMap<>(start);
            all.putAll(written);
            all.keySet().removeAll(removed);
            return TreePMap.fromSortedMap(all);
        }
        TreePMap<K, V> result = start.minusAll(removed);
        for (Map.Entry<K, V> each : written.entrySet())
            result = result.plus(each.getKey(), each.getValue());
        return result;
    }
}
