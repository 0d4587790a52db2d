package io.tidemark.cli.verify.check;

import java.util.Arrays;

/** A list of {@code long} values that grows in chunks, without copies of what it has. */
final class LongColumn {
    private static final int CHUNK_BITS = 16;
    private static final int CHUNK_MASK = (1 << CHUNK_BITS) - 1;

    private long[][] chunks = new long[16][];
    private int size;

    int size() {
        return size;
    }

    long get(int index) {
        return chunks[index >>> CHUNK_BITS][index & CHUNK_MASK];
    }

    void set(int index, long value) {
        chunks[index >>> CHUNK_BITS][index & CHUNK_MASK] = value;
    }

    /** Adds a value. @throws ArithmeticException if there are 2 billion already */
    void add(long value) {
        int chunk = size >>> CHUNK_BITS;
        if (chunk == chunks.length)
            chunks = Arrays.copyOf(chunks, 2 * chunk);
        if ((size & CHUNK_MASK) == 0)
            chunks[chunk] = new long[CHUNK_MASK + 1];
        chunks[chunk][size & CHUNK_MASK] = value;
        size = Math.incrementExact(size);
    }
}
