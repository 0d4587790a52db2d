package io.tidemark.broker.share.order;

import com.google.protobuf.ByteString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The decompressed records of a range of offsets, with the hashes of their keys. Immutable. */
public final class DecodedRecords {
    /** The hash of a record that cannot be decoded. Keys have lower ones, and records without a key negative ones. */
    static final long UNKNOWN_KEY = Long.MAX_VALUE;

    /** The heap of an object without records, and of each entry. */
    private static final int BYTES = 200;
    private static final int ENTRY_BYTES = 52;

    /**
     * A record. The positions are those in the decoded bytes.
     *
     * @param headerAt the position of its batch's header
     * @param bytes its size as part of an uncompressed batch; 0 if it is too large to keep, or cannot be decoded
     * @param keyAt the position of its key, of which at least {@link BlockedKey.Name#MAX_BYTES} are kept
     */
    public record Entry(long offset, long hash, int headerAt, int at, int bytes, int keyAt, int keyBytes) {
        static Entry unknown(long offset) {
            return new Entry(offset, UNKNOWN_KEY, 0, 0, 0, 0, 0);
        }

        /** Whether it can be part of {@link CutBatches}. */
        public boolean hasContent() {
            return bytes > 0;
        }
    }

    private final long first;
    private final long end;
    private final List<Entry> entries;
    private final byte[] bytes;
    private final boolean isCompacted;

    DecodedRecords(long first, long end, List<Entry> entries, byte[] bytes, boolean isCompacted) {
        if (end <= first)
            throw new IllegalArgumentException("offsets from " + first + " to " + end);
        this.first = first;
        this.end = end;
        this.entries = entries;
        this.bytes = bytes;
        this.isCompacted = isCompacted;
    }

    /** Returns a range of one record that cannot be decoded. */
    static DecodedRecords unknown(long offset) {
        return new DecodedRecords(offset, offset + 1, List.of(Entry.unknown(offset)), new byte[0], false);
    }

    public long first() {
        return first;
    }

    /** The offset after the range. */
    public long end() {
        return end;
    }

    public boolean covers(long offset) {
        return first <= offset && offset < end;
    }

    /** Whether compaction has removed records of the range. Other replicas may still have them. */
    public boolean isCompacted() {
        return isCompacted;
    }

    /** Returns the first record from an offset of the range on; null if there is none. */
    public @Nullable Entry ceiling(long offset) {
        // Without gaps, the upper bound is the result.
        int high = (int) Math.min(offset - first, entries.size());
        int low = high > 0 && entries.get(high - 1).offset() < offset ? high : 0;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries.get(middle).offset() < offset)
                low = middle + 1;
            else
                high = middle;
        }
        return low < entries.size() ? entries.get(low) : null;
    }

    public long heapBytes() {
        return BYTES + bytes.length + (long) ENTRY_BYTES * entries.size();
    }

    BlockedKey.Name name(Entry record) {
        return new BlockedKey.Name(
                ByteString.copyFrom(bytes, record.keyAt(),
                        Math.min(record.keyBytes(), BlockedKey.Name.MAX_BYTES)),
                record.keyBytes());
    }

    byte[] bytes() {
        return bytes;
    }
}
