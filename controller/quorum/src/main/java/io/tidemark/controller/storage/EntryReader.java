package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.LogRead;
import io.tidemark.replication.record.LogRegion;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.InvalidRecordException;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries from the cache or, when they are not cached, from the segments together with the entries that follow:
 * a follower that reads an old entry will read the next ones. Guarded by the storage's lock.
 */
final class EntryReader {
    /** The number of bytes that are read at once, unless a single entry is larger. */
    static final int CHUNK_BYTES = 64 << 10;

    private final PartitionLog log;
    private final EntryCache cache;

    EntryReader(PartitionLog log, EntryCache cache) {
        this.log = log;
        this.cache = cache;
    }

    /**
     * Returns the entry at an index, or null when the log has none.
     *
     * @throws InvalidRecordException when it is damaged
     */
    @Nullable
    LogEntry entry(long index) throws IOException {
        LogEntry cached = cache.entry(index);
        if (cached != null)
            return cached;
        EntryChunk chunk = read(log, index, CHUNK_BYTES);
        if (chunk == null)
            return null;
        cache.add(chunk);
        return cache.entry(index);
    }

    /** Reads and checks at least one batch from {@code index} on; returns null when the log has none there. */
    static @Nullable EntryChunk read(PartitionLog log, long index, int maxBytes) throws IOException {
        return switch (log.read(index, log.logEndOffset(), maxBytes, true)) {
            case LogRead.Records records -> EntryChunk.of(copy(records.region()), index);
            case LogRead.Damaged damaged -> throw new InvalidRecordException(damaged.damage().toString());
            case LogRead.Nothing _ -> null;
            case LogRead.OutOfRange _ -> null;
        };
    }

    private static ByteBuffer copy(LogRegion region) throws IOException {
        try {
            ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
            region.read(bytes);
            return bytes.flip();
        } finally {
            region.release();
        }
    }
}
