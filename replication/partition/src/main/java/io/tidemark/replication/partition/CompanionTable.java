package io.tidemark.replication.partition;

import io.tidemark.common.port.Shard;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A map for each shard, whose entries migrate with their replicas. An entry is owned by the shard of its replica.
 *
 * @param <K> the key
 * @param <V> state that runs on a {@link ReplicaShard}
 */
public final class CompanionTable<K, V> {
    private record TableEntry<K, V>(CompanionTable<K, V> table, K key, V value) implements ReplicaCompanion {
        @Override
        public void leaving(Partition replica) {
            table.entries(replica.shard()).remove(key);
        }

        @Override
        public void arrived(Partition replica) {
            table.entries(replica.shard()).put(key, value);
        }
    }

    private final Map<Shard, Map<K, V>> byShard = new ConcurrentHashMap<>();

    /** Returns a view of the entries that a shard has, which only that shard may read. */
    public Map<K, V> on(Shard shard) {
        return Collections.unmodifiableMap(entries(shard));
    }

    /** Adds an entry whose key the replica's shard does not have. */
    public void put(ReplicaShard owner, K key, V value) {
        entries(owner.replica().shard()).put(key, value);
        owner.add(new TableEntry<>(this, key, value));
    }

    public void remove(ReplicaShard owner, K key) {
        V value = entries(owner.replica().shard()).remove(key);
        if (value != null)
            owner.remove(new TableEntry<>(this, key, value));
    }

    private Map<K, V> entries(Shard shard) {
        Map<K, V> known = byShard.get(shard);
        return known != null ? known : byShard.computeIfAbsent(shard, _ -> new HashMap<>());
    }
}
