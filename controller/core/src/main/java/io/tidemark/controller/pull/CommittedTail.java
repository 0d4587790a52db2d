package io.tidemark.controller.pull;

import com.google.protobuf.ByteString;
import io.tidemark.controller.call.CommittedEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest committed entries as messages, each of which is built once and shared by all responses. Bounded in
 * bytes and in number; the oldest entries are removed first. Confined to the controller's shard.
 */
final class CommittedTail {
    /** The maximum number of entries; a power of two. */
    static final int MAX_ENTRIES = 1 << 14;

    /** The approximate memory of an entry in addition to its bytes. */
    static final int ENTRY_OVERHEAD_BYTES = 128;

    /** Indexed by the low bits of the offset. */
    private final @Nullable CommittedEntry[] ring = new CommittedEntry[MAX_ENTRIES];
    private long startOffset;
    private long endOffset;
    private long bytes;

    /** Removes all entries; the next one must have the given offset. */
    void restartAt(long offset) {
        for (long each = startOffset; each < endOffset; each++)
            ring[slot(each)] = null;
        startOffset = offset;
        endOffset = offset;
        bytes = 0;
    }

    /**
     * Adds the next entry. If it does not follow the last one, the tail is restarted, and brokers that are before it
     * get a snapshot.
     *
     * @param maxBytes the maximum memory of all entries; the latest one is always kept
     */
    void append(long offset, ByteString batch, long maxBytes) {
        if (offset < endOffset)
            throw new IllegalArgumentException(
                    "entry " + offset + " was committed after entry " + (endOffset - 1));
        if (offset > endOffset)
            restartAt(offset);
        if (endOffset - startOffset == MAX_ENTRIES)
            dropOldest();
        CommittedEntry entry = CommittedEntry.newBuilder().setOffset(offset).setBatch(batch).build();
        ring[slot(offset)] = entry;
        endOffset = offset + 1;
        bytes += cost(entry);
        trim(maxBytes);
    }

    /** Removes the oldest entries until the rest fits into the given memory or only one is left. */
    void trim(long maxBytes) {
        while (bytes > maxBytes && endOffset - startOffset > 1)
            dropOldest();
    }

    private void dropOldest() {
        bytes -= cost(at(startOffset));
        ring[slot(startOffset)] = null;
        startOffset++;
    }

    /** Whether all entries after an image with that end offset are cached, even if there are none. */
    boolean hasAllAfter(long imageEndOffset) {
        return imageEndOffset >= startOffset && imageEndOffset <= endOffset;
    }

    /**
     * Returns the entries from an offset on; requires {@link #hasAllAfter} for the offset.
     *
     * @param maxBytes the maximum total size; the first entry is always included
     */
    List<CommittedEntry> from(long offset, int maxBytes) {
        List<CommittedEntry> entries = new ArrayList<>();
        long remaining = maxBytes;
        for (long each = offset; each < endOffset; each++) {
            CommittedEntry entry = at(each);
            remaining -= entry.getSerializedSize();
            if (remaining < 0 && !entries.isEmpty())
                break;
            entries.add(entry);
        }
        return entries;
    }

    long endOffset() {
        return endOffset;
    }

    long startOffset() {
        return startOffset;
    }

    private CommittedEntry at(long offset) {
        CommittedEntry entry = ring[slot(offset)];
        if (entry == null)
            throw new IllegalStateException(
                    "entry %d is not in the tail from %d to %d".formatted(offset, startOffset, endOffset));
        return entry;
    }

    private static int cost(CommittedEntry entry) {
        return entry.getBatch().size() + ENTRY_OVERHEAD_BYTES;
    }

    private static int slot(long offset) {
        return (int) (offset & (MAX_ENTRIES - 1));
    }
}
