package io.tidemark.replication.producer;

import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Caches a summary of a {@link TransactionIndex}, so that a fetch reads only the part of the file that it needs: for
 * each block of entries the range of their offsets, 24 bytes per 4 KiB of the file, and the block that was read last.
 * Owned by the segment's thread.
 */
public final class TransactionIndexSummary {
    public static final int ENTRIES_PER_BLOCK = 128;

    private static final int ENTRIES_PER_READ = 32 * ENTRIES_PER_BLOCK;

    /** For a segment without aborted transactions, as nearly all are. */
    public static final TransactionIndexSummary NONE = new TransactionIndexSummary();

    private static final int FIRST_BLOCKS = 4;

    private long[] firstOffsets = {};
    private long[] lastOffsets = {};
    private long[] lastStableOffsets = {};
    private int count;
    private List<AbortedTransaction> block = new ArrayList<>(0);
    private int blockNumber = -1;

    private TransactionIndexSummary() {}

    /** Reads a whole index. */
    public static TransactionIndexSummary of(TransactionIndex index)
            throws IOException, CorruptStateFileException {
        TransactionIndexSummary known = NONE;
        List<AbortedTransaction> read;
        do {
            read = index.read(known.count, ENTRIES_PER_READ);
            for (AbortedTransaction each : read) known = known.with(each);
        } while (read.size() == ENTRIES_PER_READ);
        return known;
    }

    public boolean isEmpty() {
        return count == 0;
    }

    public int entryCount() {
        return count;
    }

    /** Adds a transaction that was appended to the index; returns the summary to use from now on. */
    public TransactionIndexSummary with(AbortedTransaction added) {
        TransactionIndexSummary known = isEmpty() ? new TransactionIndexSummary() : this;
        known.add(added);
        return known;
    }

    private void add(AbortedTransaction added) {
        int number = count / ENTRIES_PER_BLOCK;
        if (number == lastOffsets.length)
            grow();
        boolean isFirst = count % ENTRIES_PER_BLOCK == 0;
        firstOffsets[number] = isFirst ? added.firstOffset()
                : Math.min(firstOffsets[number], added.firstOffset());
        lastOffsets[number] = added.lastOffset();
        lastStableOffsets[number] = added.lastStableOffset();
        if (isFirst) {
            block = new ArrayList<>(1);
            blockNumber = number;
        }
        if (number == blockNumber)
            block.add(added);
        count++;
    }

    private void grow() {
        int capacity = Math.max(FIRST_BLOCKS, lastOffsets.length * 2);
        firstOffsets = Arrays.copyOf(firstOffsets, capacity);
        lastOffsets = Arrays.copyOf(lastOffsets, capacity);
        lastStableOffsets = Arrays.copyOf(lastStableOffsets, capacity);
    }

    /**
     * Collects the aborted transactions with records from {@code fetchOffset} up to {@code upTo}.
     *
     * @param index returns the index that this summarizes; called before each read of it
     * @return whether the result is complete; otherwise a later segment may have more
     */
    public boolean collect(Supplier<TransactionIndex> index, long fetchOffset, long upTo,
            List<AbortedTransaction> into)
            throws IOException, CorruptStateFileException {
        int blocks = (count + ENTRIES_PER_BLOCK - 1) / ENTRIES_PER_BLOCK;
        int first = Arrays.binarySearch(lastOffsets, 0, blocks, fetchOffset);
        for (int i = first < 0 ? -first - 1 : first; i < blocks; i++) {
            if (firstOffsets[i] < upTo) {
                for (AbortedTransaction each : block(index, i)) {
                    if (each.lastOffset() >= fetchOffset && each.firstOffset() < upTo)
                        into.add(each);
                }
            }
            if (lastStableOffsets[i] >= upTo)
                return true;
        }
        return false;
    }

    private List<AbortedTransaction> block(Supplier<TransactionIndex> file, int number)
            throws IOException, CorruptStateFileException {
        if (number != blockNumber) {
            TransactionIndex index = file.get();
            List<AbortedTransaction> read = index.read(number * ENTRIES_PER_BLOCK, ENTRIES_PER_BLOCK);
            if (read.isEmpty() || read.getLast().lastOffset() != lastOffsets[number])
                throw new CorruptStateFileException(index.path(), "it has changed since it was first read");
            block = new ArrayList<>(read);
            blockNumber = number;
        }
        return block;
    }
}
