package io.tidemark.replication.compaction;

import io.tidemark.common.digest.Digests;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Maps each key in a part of a log to its newest offset, in an off-heap hash table of fixed size. Keys are compared by
 * 16 bytes of their SHA-256: with a weaker hash an attacker could create a key that collides with another one, and so
 * have a record deleted that belongs to somebody else. Used by one thread at a time.
 *
 * <pre>
 *    0 first half of the hash    int64
 *    8 second half of the hash   int64
 *   16 offset + 1, 0 where the place is free   int64
 * </pre>
 */
public final class KeyOffsets implements AutoCloseable {
    public static final int ENTRY_BYTES = 24;

    /** The maximal load, in quarters of the table: beyond it searches become too slow. */
    private static final int FULL_QUARTERS = 3;

    private static final int MIN_SLOTS = 16;
    private static final int SECOND_AT = 8;
    private static final int OFFSET_AT = 16;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment table;
    private final long slots;
    private final MessageDigest digest = Digests.sha256();
    private final ByteBuffer hash = ByteBuffer.allocate(32);
    private long count;

    /** Creates a table of at most {@code maxBytes}, and not larger than {@code mostKeys} keys need. */
    public KeyOffsets(long maxBytes, long mostKeys) {
        long needed = mostKeys > maxBytes ? maxBytes : mostKeys * 4 / FULL_QUARTERS + 1;
        slots = Math.max(MIN_SLOTS, Math.min(needed, maxBytes / ENTRY_BYTES));
        table = arena.allocate(slots * ENTRY_BYTES, Long.BYTES);
    }

    /** Whether there is room for this many more keys. */
    public boolean hasRoomFor(int keys) {
        return count + keys <= slots * FULL_QUARTERS / 4;
    }

    /** The number of keys. */
    public long count() {
        return count;
    }

    /** Sets the offset of the key that was found last, whose record is newer than all records before. */
    private void put(long at, long offset) {
        if (table.get(ValueLayout.JAVA_LONG, at + OFFSET_AT) == 0) {
            if (!hasRoomFor(1))
                throw new IllegalStateException("more keys than there is room for");
            count++;
            table.set(ValueLayout.JAVA_LONG, at, hash.getLong(0));
            table.set(ValueLayout.JAVA_LONG, at + SECOND_AT, hash.getLong(SECOND_AT));
        }
        table.set(ValueLayout.JAVA_LONG, at + OFFSET_AT, offset + 1);
    }

    /** Puts the keys of all records of a batch, unless there may be no room for them; returns whether it has. */
    public boolean putAll(RecordBatch batch) {
        if (batch.recordCount() == 0)
            return true;
        if (!hasRoomFor(batch.recordCount()))
            return false;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                long keyBytes = in.number();
                if (keyBytes >= 0)
                    put(find(in, keyBytes), batch.baseOffset() + in.offsetDelta());
                // A record that consumers cannot read must not replace an older one.
                in.skipValueAndHeaders();
            }
            in.requireEnd();
        } catch (IOException | RuntimeException e) {
            throw BatchFilter.unreadable(batch, e);
        }
        return true;
    }

    /** As {@link #putAll}, for the tombstones of a batch. */
    public boolean putTombstones(RecordBatch batch) throws IOException {
        if (batch.recordCount() == 0)
            return true;
        if (!hasRoomFor(batch.recordCount()))
            return false;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                long keyBytes = in.number();
                long at = keyBytes < 0 ? -1 : find(in, keyBytes);
                if (at >= 0 && in.number() < 0)
                    put(at, batch.baseOffset() + in.offsetDelta());
                in.skipRemaining();
            }
        }
        return true;
    }

    /** Reads a key of this length; returns its offset, or -1 if the table lacks it. */
    public long offsetOf(RecordInput in, long keyBytes) throws IOException {
        return table.get(ValueLayout.JAVA_LONG, find(in, keyBytes) + OFFSET_AT) - 1;
    }

    /** Reads the key of the record at an offset; returns whether it has one, and no newer record is known. */
    boolean isNewest(RecordInput in, long offset) throws IOException {
        long keyBytes = in.number();
        return keyBytes >= 0 && offset >= offsetOf(in, keyBytes);
    }

    /** Reads a key; returns its slot, or the free slot where it belongs. */
    private long find(RecordInput in, long keyBytes) throws IOException {
        digest.reset();
        long left = keyBytes;
        while (left > 0) {
            ByteBuffer piece = in.piece(left);
            left -= piece.remaining();
            digest.update(piece);
        }
        hash.clear().put(digest.digest());
        long first = hash.getLong(0);
        long second = hash.getLong(SECOND_AT);
        long slot = Long.remainderUnsigned(first, slots);
        while (true) {
            long at = slot * ENTRY_BYTES;
            if (table.get(ValueLayout.JAVA_LONG, at + OFFSET_AT) == 0)
                return at;
            boolean isSame = table.get(ValueLayout.JAVA_LONG, at) == first
                    && table.get(ValueLayout.JAVA_LONG, at + SECOND_AT) == second;
            if (isSame)
                return at;
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    /** Frees the table's memory. */
    @Override
    public void close() {
        arena.close();
    }
}
