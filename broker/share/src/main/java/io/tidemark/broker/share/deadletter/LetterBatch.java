package io.tidemark.broker.share.deadletter;

import io.tidemark.replication.record.RecordBatch;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** The letters of one record batch, which is being built. Owned by the shard. */
final class LetterBatch {
    /** From this size on, the batch gets no further letters. A single letter may be larger. */
    static final int FULL_BYTES = 1 << 20;

    /**
     * What the batch has of some pending letters.
     *
     * @param endOffset the first offset whose letter is not in the batch
     */
    record Part(PendingLetters letters, long endOffset) {
        long count() {
            return endOffset - letters.nextOffset();
        }
    }

    private final int maxLetters;
    private final long timestampMs;
    private final List<SimpleRecord> letters = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private int maxBytes;
    private int bytes = RecordBatch.HEADER_BYTES;
    private long heapBytes;
    private boolean isFull;
    private @Nullable MemoryRecords large;

    LetterBatch(int maxLetters, long timestampMs) {
        this.maxLetters = maxLetters;
        this.timestampMs = timestampMs;
    }

    /**
     * Begins the part of some pending letters.
     *
     * @param limit the topic's limit for a batch
     */
    void begin(PendingLetters next, int limit) {
        maxBytes = limit;
        parts.add(new Part(next, next.nextOffset()));
    }

    /** Ends the last part. If it has no letters, removes it and returns what it was to be a part of; otherwise null. */
    @Nullable
    PendingLetters removeEmptyPart() {
        return parts.getLast().count() > 0 ? null : parts.removeLast().letters();
    }

    /** Returns the offset of the next letter of the last part. */
    long nextOffset() {
        return parts.getLast().endOffset();
    }

    /** Adds the next letter of the last part, unless the batch is full. The leader judges one that is too large alone. */
    void add(RecordContent content) {
        Part part = parts.getLast();
        SimpleRecord letter = part.letters().letter(part.endOffset(), timestampMs, content);
        int more = size(letter);
        isFull |= !letters.isEmpty() && bytes + more > maxBytes;
        if (isFull)
            return;
        letters.add(letter);
        bytes += more;
        heapBytes += content.bytes();
        isFull = letters.size() >= maxLetters || Math.max(bytes, heapBytes) >= FULL_BYTES;
        parts.set(parts.size() - 1, new Part(part.letters(), part.endOffset() + 1));
    }

    /** Returns the next letter of the last part without its contents. */
    SimpleRecord emptyLetter() {
        return parts.getLast().letters().letter(nextOffset(), timestampMs, RecordContent.NONE);
    }

    /** Adds the next letter as the batch's only one; see {@link LargeLetter}. */
    void addLarge(MemoryRecords complete) {
        add(RecordContent.NONE);
        large = complete;
        close();
    }

    /** Leaves further letters to the next batch. */
    void close() {
        isFull = true;
    }

    private int size(SimpleRecord letter) {
        return DefaultRecord.sizeInBytes(letters.size(), 0, letter.key(), letter.value(), letter.headers());
    }

    boolean isFull() {
        return isFull;
    }

    /** Returns how many letters there is room for, if they are small. */
    int room() {
        return maxLetters - letters.size();
    }

    int size() {
        return letters.size();
    }

    /** Returns its parts, each with at least one letter once the batch is complete. */
    List<Part> parts() {
        return parts;
    }

    MemoryRecords records() {
        return large != null ? large
                : MemoryRecords.withRecords(Compression.NONE, letters.toArray(SimpleRecord[]::new));
    }
}
