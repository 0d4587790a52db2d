package io.tidemark.broker.share.state;

import io.tidemark.broker.share.StateBatch;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists of batches in the order of their offsets, without overlaps. Neighbours with the same state are one batch. Used
 * once, by one thread.
 */
public final class StateBatches {
    private final long startOffset;
    private final List<StateBatch> ordered;

    private StateBatches(long startOffset, int size) {
        this.startOffset = startOffset;
        ordered = new ArrayList<>(size);
    }

    /**
     * Returns the batches after some changes. Each change replaces what was stored for its offsets.
     *
     * @param before in order
     * @param changes in any order; where they overlap, the last one counts
     * @param startOffset what is below it is left out
     */
    public static List<StateBatch> replace(List<StateBatch> before, List<StateBatch> changes,
            long startOffset) {
        return replaceInOrder(before, ordered(changes), startOffset);
    }

    private static List<StateBatch> ordered(List<StateBatch> batches) {
        if (isOrdered(batches))
            return batches;
        int half = batches.size() / 2;
        return replaceInOrder(ordered(batches.subList(0, half)),
                ordered(batches.subList(half, batches.size())), 0);
    }

    private static boolean isOrdered(List<StateBatch> batches) {
        for (int i = 1; i < batches.size(); i++) {
            if (batches.get(i).firstOffset() <= batches.get(i - 1).lastOffset())
                return false;
        }
        return true;
    }

    private static List<StateBatch> replaceInOrder(List<StateBatch> before, List<StateBatch> changes,
            long startOffset) {
        StateBatches after = new StateBatches(startOffset, before.size() + changes.size() + 1);
        int next = 0;
        long replacedBelow = 0;
        for (StateBatch change : changes) {
            for (; next < before.size() && before.get(next).lastOffset() < change.firstOffset(); next++)
                after.add(before.get(next), replacedBelow, Long.MAX_VALUE);
            if (next < before.size())
                after.add(before.get(next), replacedBelow, change.firstOffset() - 1);
            after.add(change, 0, Long.MAX_VALUE);
            replacedBelow = change.lastOffset() + 1;
            while (next < before.size() && before.get(next).lastOffset() < replacedBelow)
                next++;
        }
        for (; next < before.size(); next++)
            after.add(before.get(next), replacedBelow, Long.MAX_VALUE);
        return after.ordered;
    }

    /** Adds the part of a batch that lies within a range. */
    private void add(StateBatch batch, long from, long to) {
        long first = Math.max(batch.firstOffset(), Math.max(from, startOffset));
        long last = Math.min(batch.lastOffset(), to);
        if (first > last)
            return;
        StateBatch previous = ordered.isEmpty() ? null : ordered.getLast();
        boolean continues = previous != null && previous.lastOffset() + 1 == first
                && previous.state() == batch.state() && previous.deliveryCount() == batch.deliveryCount()
                && previous.retryAtMs() == batch.retryAtMs() && previous.reason().equals(batch.reason());
        if (previous != null && continues)
            ordered.set(ordered.size() - 1,
                    batch.withOffsets(previous.firstOffset(), last));
        else
            ordered.add(first == batch.firstOffset() && last == batch.lastOffset() ? batch
                    : batch.withOffsets(first, last));
    }
}
