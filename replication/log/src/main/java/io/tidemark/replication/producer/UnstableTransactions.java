package io.tidemark.replication.producer;

import java.util.ArrayDeque;
import java.util.TreeSet;

/**
 * The transactions that limit the last stable offset: those that are open, and those whose marker the high watermark
 * has not passed yet. Owned by the partition's shard.
 */
final class UnstableTransactions {
    /** The result if no transaction is unstable. */
    static final long NONE = Long.MAX_VALUE;

    /**
     * The maximal number of completed transactions that are tracked individually while the high watermark does not
     * advance. Beyond it, two adjacent ones are merged into one from the first's beginning to the second's end: the
     * last stable offset then advances later than it could, never too early.
     */
    static final int MAX_UNREPLICATED = 1024;

    /** An entry of the tree, with its boxed offset. */
    private static final int OPEN_BYTES = 64;

    /** The empty collections. */
    private static final int OVERHEAD_BYTES = 136;

    /** Open transactions are counted in whole groups of this many, so that few change {@link #sizeInBytes}. */
    private static final int COUNTED_TOGETHER = 16;

    private final TreeSet<Long> openFirstOffsets = new TreeSet<>();

    /**
     * In ascending order of both marker and first offset: a transaction with a later marker and an earlier first offset
     * makes those before it irrelevant. So the first one has the smallest first offset.
     */
    private final ArrayDeque<CompletedTransaction> unreplicated = new ArrayDeque<>(2);

    /** Adds an open transaction; returns false if another one begins at the same offset, which must not happen. */
    boolean begin(long firstOffset) {
        return openFirstOffsets.add(firstOffset);
    }

    CompletedTransaction complete(long producerId, long firstOffset, long markerOffset, boolean isAborted) {
        openFirstOffsets.remove(firstOffset);
        long lastStableOffset = openFirstOffsets.isEmpty() ? markerOffset + 1 : openFirstOffsets.getFirst();
        CompletedTransaction completed = new CompletedTransaction(producerId, firstOffset, markerOffset,
                isAborted, lastStableOffset);
        while (!unreplicated.isEmpty() && unreplicated.getLast().firstOffset() >= firstOffset)
            unreplicated.removeLast();
        if (unreplicated.size() < MAX_UNREPLICATED) {
            unreplicated.addLast(completed);
        } else {
            CompletedTransaction last = unreplicated.removeLast();
            unreplicated.addLast(new CompletedTransaction(producerId, last.firstOffset(), markerOffset,
                    isAborted, lastStableOffset));
        }
        return completed;
    }

    /** Removes the completed transactions whose markers are below an offset. */
    void removeBelow(long offset) {
        while (!unreplicated.isEmpty() && unreplicated.getFirst().lastOffset() < offset)
            unreplicated.removeFirst();
    }

    /** The first offset of the earliest transaction; {@link #NONE} if there is none. */
    long firstOffset() {
        long completed = unreplicated.isEmpty() ? NONE : unreplicated.getFirst().firstOffset();
        return Math.min(firstOpenOffset(), completed);
    }

    /** The first offset of the earliest open transaction; {@link #NONE} if there is none. */
    long firstOpenOffset() {
        return openFirstOffsets.isEmpty() ? NONE : openFirstOffsets.getFirst();
    }

    int openCount() {
        return openFirstOffsets.size();
    }

    long sizeInBytes() {
        return OVERHEAD_BYTES + (long) (openCount() - openCount() % COUNTED_TOGETHER) * OPEN_BYTES;
    }

    int unreplicatedCount() {
        return unreplicated.size();
    }
}
