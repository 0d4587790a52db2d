package io.tidemark.replication.tier;

import io.tidemark.replication.objectstore.Transfers;
import io.tidemark.replication.record.SharedFile;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The downloaded chunks of one shard. The last used ones stay on the local disk. Only those that readers are at, or will
 * soon be at, are loaded into the page cache, so that a reader of a long history displaces nothing there. Owned by the
 * shard.
 *
 * @param <K> the name of a chunk
 */
final class ChunkCache<K> {
    /** How many chunks are kept, however small they are: each has one or two open files. */
    static final int MAX_CHUNKS = 500;

    /** Beyond the first few, each chunk needs this much of the cache, so that more shards do not mean more files. */
    private static final int CACHE_BYTES_PER_CHUNK = 1 << 20;
    private static final int FEW_CHUNKS = 64;

    /** How many chunks are kept however large they are: a search by time may need two. */
    private static final int MIN_CHUNKS = 2;

    /** How many chunks stay loaded after they were read to their ends, for readers that follow closely. */
    static final int MAX_PASSED = 2;

    /**
     * A chunk that nobody has used for so long is unloaded, at the latest after twice that. Otherwise the system might
     * evict it, and its next reader would make the shard wait for the disk.
     */
    static final long IDLE_MS = 5_000;

    /** A chunk that nobody has used for so long leaves the disk, so that no copy of deleted records stays there. */
    static final long EXPIRY_MS = 300_000;

    /** Nothing is downloaded ahead while the loaded chunks take more than the size of the cache divided by this. */
    private static final int READ_AHEAD_DIVISOR = 4;

    private final Transfers transfers;
    private final LongSupplier maxBytes;

    /** The least recently used one first. */
    private final SequencedMap<K, RemoteChunk> chunks = new LinkedHashMap<>();
    private final Set<RemoteChunk> loaded = new LinkedHashSet<>();

    /** The loaded chunks that were read to their ends, in that order. */
    private final SequencedSet<RemoteChunk> passed = new LinkedHashSet<>();

    private final IdleEntries<K> idleOnDisk;
    private final IdleEntries<RemoteChunk> idleInMemory;
    private long bytes;
    private long loadedBytes;

    /** @param transfers closes files, which may have to wait for the disk */
    ChunkCache(Transfers transfers, LongSupplier maxBytes) {
        this.transfers = transfers;
        this.maxBytes = maxBytes;
        this.idleOnDisk = new IdleEntries<>(transfers.shard(), EXPIRY_MS, chunks.keySet(), this::remove);
        this.idleInMemory = new IdleEntries<>(transfers.shard(), IDLE_MS, loaded, this::unload);
    }

    /**
     * How many more bytes may be downloaded ahead of readers. Without this limit many readers would displace each other's
     * chunks before they are read.
     */
    long roomAhead() {
        return maxBytes.getAsLong() / READ_AHEAD_DIVISOR - loadedBytes
                + passed.stream().mapToLong(RemoteChunk::size).sum();
    }

    /** Returns a chunk that a reader is at or will come to, loaded or not; or null if it is not here. */
    @Nullable
    RemoteChunk get(K name) {
        RemoteChunk chunk = chunks.get(name);
        if (chunk != null) {
            chunks.putLast(name, chunk);
            passed.remove(chunk);
            idleOnDisk.used(name);
            idleInMemory.used(chunk);
        }
        return chunk;
    }

    /** Adds a chunk that has just been downloaded. */
    void add(K name, RemoteChunk chunk) {
        chunks.putLast(name, chunk);
        bytes += chunk.size();
        idleOnDisk.used(name);
        int maxChunks = Math.clamp(maxBytes.getAsLong() / CACHE_BYTES_PER_CHUNK, FEW_CHUNKS, MAX_CHUNKS);
        while (chunks.size() > maxChunks || (chunks.size() > MIN_CHUNKS && bytes > maxBytes.getAsLong()))
            remove(chunks.firstEntry().getKey());
        admit(chunk);
    }

    /** Takes the file that a chunk was loaded into for a reader, unless the chunk has been removed meanwhile. */
    void load(K name, SharedFile inMemory) {
        RemoteChunk chunk = get(name);
        if (chunk == null) {
            transfers.execute(inMemory::release);
            return;
        }
        chunk.load(inMemory);
        admit(chunk);
    }

    private void admit(RemoteChunk chunk) {
        loaded.add(chunk);
        loadedBytes += chunk.size();
        idleInMemory.used(chunk);
    }

    /** Notes that a reader has reached the end of a loaded chunk. */
    void passed(RemoteChunk chunk) {
        passed.addLast(chunk);
        if (passed.size() > MAX_PASSED)
            unload(passed.getFirst());
    }

    void remove(K name) {
        RemoteChunk chunk = chunks.remove(name);
        if (chunk == null)
            return;
        if (chunk.isLoaded())
            unload(chunk);
        bytes -= chunk.size();
        transfers.execute(chunk.copy().file()::release);
    }

    private void unload(RemoteChunk chunk) {
        loaded.remove(chunk);
        passed.remove(chunk);
        loadedBytes -= chunk.size();
        transfers.execute(chunk.unload()::release);
    }
}
