package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Encodes entries as consecutive batches into a reused buffer. Confined to JRaft's disk thread. */
final class EntryEncoder {
    /** The maximum size of the reused buffer; JRaft appends 256 KiB at once, unless one entry is larger. */
    private static final int MAX_REUSED_BYTES = 1 << 20;

    private static final int FIRST_BYTES = 16 << 10;

    private ByteBuffer reused = ByteBuffer.allocateDirect(FIRST_BYTES);

    /**
     * Returns the batches of consecutive entries; the buffer is valid until the next call.
     *
     * @param firstIndex the index that the first entry must have
     * @throws IllegalArgumentException when an entry cannot be encoded, or does not follow the one before it
     */
    ByteBuffer encode(List<LogEntry> entries, long firstIndex, long timestampMs) {
        List<RaftRecord> records = new ArrayList<>(entries.size());
        long index = firstIndex;
        int bytes = 0;
        for (LogEntry entry : entries) {
            if (entry.getId().getIndex() != index)
                throw new IllegalArgumentException(
                        "entry " + entry.getId() + " where " + index + " comes next");
            RaftRecord record = RaftRecord.of(entry);
            records.add(record);
            bytes = Math.addExact(bytes, record.sizeInBytes());
            index++;
        }
        ByteBuffer target = buffer(bytes);
        for (RaftRecord record : records) record.writeTo(target, timestampMs);
        return target.flip();
    }

    private ByteBuffer buffer(int bytes) {
        if (bytes > MAX_REUSED_BYTES)
            return ByteBuffer.allocateDirect(bytes);
        if (bytes > reused.capacity())
            reused = ByteBuffer.allocateDirect(Math.min(MAX_REUSED_BYTES, Integer.highestOneBit(bytes) * 2));
        return reused.clear();
    }
}
