package io.tidemark.common.metadata.image;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The partitions of a topic, numbered from 0 without gaps, in chunks of {@link #CHUNK}. Immutable; a modified copy
 * shares the chunks that did not change, so that one ISR change in a topic of 10,000 partitions copies about 200
 * references.
 */
public final class PartitionVector implements Iterable<PartitionImage> {
    static final int CHUNK = 128;

    /** The initial length of a chunk. */
    private static final int FIRST = 8;

    public static final PartitionVector EMPTY = new PartitionVector(new PartitionImage[0][], 0);

    /** All chunks are full except the last, which has no unused elements. */
    private final PartitionImage[][] chunks;
    private final int size;

    private PartitionVector(PartitionImage[][] chunks, int size) {
        this.chunks = chunks;
        this.size = size;
    }

    public int size() {
        return size;
    }

    /**
     * The partition with this number.
     *
     * @throws IndexOutOfBoundsException if there is none
     */
    public PartitionImage get(int partition) {
        if (partition < 0 || partition >= size)
            throw new IndexOutOfBoundsException("partition " + partition + " of " + size);
        return chunks[partition / CHUNK][partition % CHUNK];
    }

    /** The first partition from {@code from} on that has a replica on a broker; {@code end} if none is before that. */
    public int nextOn(int brokerId, int from, int end) {
        int partition = from;
        while (partition < end
                && chunks[partition / CHUNK][partition % CHUNK].replicas().indexOf(brokerId) < 0)
            partition++;
        return partition;
    }

    /** In the order of their numbers. */
    @Override
    public Iterator<PartitionImage> iterator() {
        return new Iterator<>() {
            private int next;

            @Override
            public boolean hasNext() {
                return next < size;
            }

            @Override
            public PartitionImage next() {
                if (next >= size)
                    throw new NoSuchElementException();
                return get(next++);
            }
        };
    }

    /** Sets in {@code changed} the number of each partition that differs. */
    @SuppressWarnings("ReferenceEquality")
    void collectChanges(PartitionVector before, BitSet changed) {
        int common = Math.min(size, before.size);
        for (int from = 0; from < common; from += CHUNK) {
            if (chunks[from / CHUNK] == before.chunks[from / CHUNK])
                continue;
            for (int i = from; i < Math.min(common, from + CHUNK); i++) {
                if (!get(i).equals(before.get(i)))
                    changed.set(i);
            }
        }
        changed.set(common, Math.max(size, before.size));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionVector that && size == that.size
                && Arrays.deepEquals(chunks, that.chunks);
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(chunks);
    }

    @Override
    public String toString() {
        return size + " partitions";
    }

    Builder toBuilder() {
        return new Builder(this);
    }

    /** A mutable copy. Owned by one thread; must not be used after {@link #build}. */
    static final class Builder {
        private PartitionImage[][] chunks;
        private int size;

        /** The chunks that were copied already and may be modified. */
        private final BitSet own = new BitSet();

        private Builder(PartitionVector start) {
            chunks = start.chunks.clone();
            size = start.size;
        }

        int size() {
            return size;
        }

        PartitionImage get(int partition) {
            return chunks[partition / CHUNK][partition % CHUNK];
        }

        void set(int partition, PartitionImage image) {
            own(partition / CHUNK, chunks[partition / CHUNK].length)[partition % CHUNK] = image;
        }

        void add(PartitionImage image) {
            int chunk = size / CHUNK;
            int place = size % CHUNK;
            if (chunk == chunks.length)
                chunks = Arrays.copyOf(chunks, Math.max(1, 2 * chunks.length));
            PartitionImage[] last = own(chunk,
                    Math.max(place + 1, Math.min(CHUNK, Math.max(FIRST, 2 * place))));
            last[place] = image;
            size++;
        }

        private PartitionImage[] own(int chunk, int atLeast) {
            PartitionImage[] known = chunks[chunk];
            if (known == null)
                known = new PartitionImage[atLeast];
            else if (!own.get(chunk) || known.length < atLeast)
                known = Arrays.copyOf(known, Math.max(atLeast, known.length));
            own.set(chunk);
            chunks[chunk] = known;
            return known;
        }

        PartitionVector build() {
            int count = (size + CHUNK - 1) / CHUNK;
            PartitionImage[][] done = Arrays.copyOf(chunks, count);
            int inLast = size - (count - 1) * CHUNK;
            if (count > 0 && done[count - 1].length > inLast)
                done[count - 1] = Arrays.copyOf(done[count - 1], inLast);
            return new PartitionVector(done, size);
        }
    }
}
