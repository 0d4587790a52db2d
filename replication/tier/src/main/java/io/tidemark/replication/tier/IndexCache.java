package io.tidemark.replication.tier;

import io.tidemark.common.port.Shard;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The indexes of remote segments that one shard has used last. Their size is what is limited, since one with many aborted
 * transactions takes megabytes. Owned by the shard.
 *
 * @param <K> the name of an index
 */
final class IndexCache<K> {
    /** Enough for 500 segments of 1 GiB. */
    private static final long MAX_BYTES = 8 << 20;

    private static final int INDEX_BYTES = 1_000;
    /** The heap of a chunk with its checksum, or of an aborted transaction. */
    private static final long ENTRY_BYTES = 60;

    private final int minIndexes;
    /** The least recently used one first. */
    private final SequencedMap<K, SegmentIndex> indexes = new LinkedHashMap<>();
    private final IdleEntries<K> idle;
    private long bytes;

    /** @param minIndexes how many are kept however large they are */
    IndexCache(Shard shard, int minIndexes) {
        this.minIndexes = minIndexes;
        this.idle = new IdleEntries<>(shard, ChunkCache.EXPIRY_MS, indexes.keySet(), this::remove);
    }

    @Nullable
    SegmentIndex get(K name) {
        SegmentIndex index = indexes.get(name);
        if (index != null) {
            indexes.putLast(name, index);
            idle.used(name);
        }
        return index;
    }

    /** Adds an index that is not here. */
    void add(K name, SegmentIndex index) {
        indexes.putLast(name, index);
        bytes += bytesOf(index);
        idle.used(name);
        while (bytes > MAX_BYTES && indexes.size() > minIndexes)
            remove(indexes.firstEntry().getKey());
    }

    private void remove(K name) {
        bytes -= bytesOf(Objects.requireNonNull(indexes.remove(name)));
    }

    private static long bytesOf(SegmentIndex index) {
        return INDEX_BYTES + ENTRY_BYTES * (index.chunks().size() + index.aborted().size());
    }
}
