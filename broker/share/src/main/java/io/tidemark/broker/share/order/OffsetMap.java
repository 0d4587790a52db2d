package io.tidemark.broker.share.order;

import java.util.AbstractCollection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * Values sorted by offset, in a list of short arrays. An ordered group changes several such maps for each record, which
 * took most of its shard's time with {@code TreeMap}. It must not change during an iteration. Not thread-safe.
 */
public final class OffsetMap<V> extends AbstractCollection<V> {
    private static final int LEAF_SIZE = 32;

    private static final class Leaf {
        private final long[] offsets = new long[LEAF_SIZE];
        private final @Nullable Object[] values = new Object[LEAF_SIZE];
        private int size;

        /** Returns the index of the last offset up to one; -1 if there is none. */
        int floor(long offset) {
            int index = size - 1;
            while (index >= 0 && offsets[index] > offset)
                index--;
            return index;
        }

        /** Moves the entries from an index on to another place, which may be in this leaf. */
        void move(int from, Leaf to, int at) {
            int count = size - from;
            int sizeBefore = size;
            System.arraycopy(offsets, from, to.offsets, at, count);
            System.arraycopy(values, from, to.values, at, count);
            size = from;
            to.size = at + count;
            if (size < sizeBefore)
                Arrays.fill(values, size, sizeBefore, null);
        }
    }

    /** None is empty, and any two neighbours together fill more than half a leaf. */
    private final List<Leaf> leaves = new ArrayList<>();
    private int size;

    /** The index of the leaf that was found last. Most searches are near the one before. */
    private int recent;

    /** Returns the index of the last leaf that begins at or before an offset, or else 0. */
    private int leafOf(long offset) {
        int last = leaves.size() - 1;
        if (recent <= last && leaves.get(recent).offsets[0] <= offset
                && (recent == last || offset < leaves.get(recent + 1).offsets[0]))
            return recent;
        int low = 0;
        for (int high = last; low < high;) {
            int middle = (low + high + 1) >>> 1;
            if (leaves.get(middle).offsets[0] <= offset)
                low = middle;
            else
                high = middle - 1;
        }
        recent = low;
        return low;
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // Each index below the size has a V.
    private V valueAt(Leaf leaf, int index) {
        return (V) leaf.values[index];
    }

    /** Returns the value of the highest offset up to one; null if there is none. */
    public @Nullable V floor(long offset) {
        if (size == 0)
            return null;
        Leaf leaf = leaves.get(leafOf(offset));
        int index = leaf.floor(offset);
        return index < 0 ? null : valueAt(leaf, index);
    }

    /** Returns the value of the lowest offset from one on; null if there is none. */
    public @Nullable V ceiling(long offset) {
        if (size == 0)
            return null;
        int at = leafOf(offset);
        Leaf leaf = leaves.get(at);
        int index = leaf.floor(offset - 1) + 1;
        if (index < leaf.size)
            return valueAt(leaf, index);
        return at + 1 < leaves.size() ? valueAt(leaves.get(at + 1), 0) : null;
    }

    public V getFirst() {
        return valueAt(leaves.getFirst(), 0);
    }

    /** Adds a value at an offset that has none. */
    public void add(long offset, V value) {
        if (size == 0)
            leaves.add(new Leaf());
        int at = leafOf(offset);
        Leaf leaf = leaves.get(at);
        if (leaf.size == LEAF_SIZE) {
            Leaf upper = new Leaf();
            leaf.move(LEAF_SIZE / 2, upper, 0);
            leaves.add(at + 1, upper);
            leaf = offset < upper.offsets[0] ? leaf : upper;
        }
        int index = leaf.floor(offset) + 1;
        if (index > 0 && leaf.offsets[index - 1] == offset)
            throw new IllegalStateException("Offset " + offset + " has a value already.");
        leaf.move(index, leaf, index + 1);
        leaf.offsets[index] = offset;
        leaf.values[index] = value;
        size++;
    }

    /** Removes the value of an offset that has one. */
    public void removeAt(long offset) {
        int at = leafOf(offset);
        Leaf leaf = leaves.get(at);
        int index = leaf.floor(offset);
        if (index < 0 || leaf.offsets[index] != offset)
            throw new IllegalStateException("Offset " + offset + " has no value.");
        leaf.move(index + 1, leaf, index);
        size--;
        if (leaf.size == 0)
            leaves.remove(at);
        else
            joinIfSparse(at);
        joinIfSparse(at - 1);
    }

    private void joinIfSparse(int at) {
        if (at >= 0 && at + 1 < leaves.size()
                && leaves.get(at).size + leaves.get(at + 1).size <= LEAF_SIZE / 2)
            leaves.remove(at + 1).move(0, leaves.get(at), leaves.get(at).size);
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public Iterator<V> iterator() {
        return new Iterator<>() {
            private int at;
            private int index;

            @Override
            public boolean hasNext() {
                return at < leaves.size();
            }

            @Override
            public V next() {
                if (!hasNext())
                    throw new NoSuchElementException();
                V value = valueAt(leaves.get(at), index++);
                if (index == leaves.get(at).size) {
                    at++;
                    index = 0;
                }
                return value;
            }
        };
    }
}
