package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Caches entries as encoded batches, so that followers that are close behind never need the disk: the latest entries,
 * as they were written, and a few chunks that were read for followers that are further behind. Batches are cached
 * instead of entries, because JRaft changes the ids of entries that it was given.
 *
 * <p>Safe on any thread. It has a lock of its own, because the storage's lock is held by a write that hangs.
 */
final class EntryCache {
    /** The maximum number of latest entries; a power of two. */
    static final int MAX_RECENT = 4096;

    /** The number of chunks, and so of followers that can be read ahead for at the same time. */
    static final int CHUNKS = 4;

    private final int maxRecentBytes;
    private final byte[] @Nullable [] recent = new byte[MAX_RECENT][];
    private final @Nullable EntryChunk[] chunks = new EntryChunk[CHUNKS];
    private long firstRecent;
    private long nextRecent;
    private int recentBytes;
    private int oldestChunk;

    /** @param maxRecentBytes the maximum total size of the latest entries */
    EntryCache(int maxRecentBytes) {
        this.maxRecentBytes = maxRecentBytes;
    }

    /** Adds an entry that was written. If it does not follow the latest one, it replaces all of them. */
    synchronized void add(long index, byte[] batch) {
        if (index != nextRecent)
            clearRecent(index);
        if (nextRecent - firstRecent == MAX_RECENT)
            dropOldest();
        recent[slot(index)] = batch;
        recentBytes += batch.length;
        nextRecent = index + 1;
        // The last entry stays whatever its size: each heartbeat needs its term.
        while (recentBytes > maxRecentBytes && firstRecent < index) dropOldest();
    }

    private void dropOldest() {
        remove(firstRecent);
        firstRecent++;
    }

    private void remove(long index) {
        byte[] removed = recent[slot(index)];
        recent[slot(index)] = null;
        if (removed != null)
            recentBytes -= removed.length;
    }

    private static int slot(long index) {
        return (int) (index & (MAX_RECENT - 1));
    }

    /** Adds entries that were read, in place of the oldest chunk. */
    synchronized void add(EntryChunk chunk) {
        chunks[oldestChunk] = chunk;
        oldestChunk = (oldestChunk + 1) % CHUNKS;
    }

    /** The entry at an index, or null when it is not cached. */
    synchronized @Nullable LogEntry entry(long index) {
        RecordBatch batch = batch(index);
        return batch == null ? null : RaftRecord.read(batch);
    }

    private @Nullable RecordBatch batch(long index) {
        byte[] bytes = index >= firstRecent && index < nextRecent ? recent[slot(index)] : null;
        if (bytes != null)
            return new RecordBatch().wrap(ByteBuffer.wrap(bytes), 0);
        for (EntryChunk chunk : chunks) {
            if (chunk != null && chunk.has(index))
                return chunk.batch(index);
        }
        return null;
    }

    /** Removes the entries after {@code lastIndexKept}. */
    synchronized void truncateSuffix(long lastIndexKept) {
        while (nextRecent > firstRecent && nextRecent - 1 > lastIndexKept) {
            nextRecent--;
            remove(nextRecent);
        }
        Arrays.fill(chunks, null);
    }

    synchronized void clear() {
        clearRecent(0);
        Arrays.fill(chunks, null);
    }

    private void clearRecent(long next) {
        Arrays.fill(recent, null);
        recentBytes = 0;
        firstRecent = next;
        nextRecent = next;
    }
}
