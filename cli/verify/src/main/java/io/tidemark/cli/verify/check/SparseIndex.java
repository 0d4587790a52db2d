package io.tidemark.cli.verify.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Maps numbers to others. Fast and small where the keys are dense in places, as offsets and records' numbers are. */
final class SparseIndex {
    static final int NONE = -1;

    private static final int PAGE_BITS = 8;
    private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

    private final Map<Long, int[]> pages = new HashMap<>();
    private long lastPage;
    private int @Nullable [] last;

    /** Returns the value of a key, or {@link #NONE}. */
    int get(long key) {
        int[] page = page(key >>> PAGE_BITS);
        return page == null ? NONE : page[(int) key & PAGE_MASK];
    }

    void put(long key, int value) {
        long number = key >>> PAGE_BITS;
        int[] page = page(number);
        if (page == null) {
            page = new int[PAGE_MASK + 1];
            Arrays.fill(page, NONE);
            pages.put(number, page);
            last = page;
        }
        page[(int) key & PAGE_MASK] = value;
    }

    private int @Nullable [] page(long number) {
        if (last == null || number != lastPage) {
            lastPage = number;
            last = pages.get(number);
        }
        return last;
    }

    /** Passes on all values in the order of their keys. */
    void forEach(IntConsumer action) {
        long[] numbers = pages.keySet().stream().mapToLong(each -> each).sorted().toArray();
        for (long number : numbers) {
            for (int value : pages.getOrDefault(number, new int[0])) {
                if (value != NONE)
                    action.accept(value);
            }
        }
    }
}
