package io.tidemark.replication.producer;

import java.util.Arrays;

/**
 * A growing list of rows that each have the same number of longs. The rows are kept in pages, so that growing never
 * copies all of them, and so that a {@link #copy} can share the pages until they change. Used by one thread at a time.
 */
final class LongRows {
    private static final int PAGE_BITS = 7;
    private static final int ROWS_PER_PAGE = 1 << PAGE_BITS;
    private static final int GROWTH_DIVISOR = 12;

    /** The header of a page's array, and its entries in the two tables. */
    private static final int PAGE_OVERHEAD_BYTES = 24;

    private static final long[][] NO_PAGES = {};
    private static final boolean[] NONE_SHARED = {};

    private final int width;
    private long[][] pages = NO_PAGES;

    /** By page, whether a copy may still read it. Ends with the pages that existed at the last copy. */
    private boolean[] isShared = NONE_SHARED;

    private int count;
    private int capacity;
    private long sizeInBytes;

    LongRows(int width) {
        this.width = width;
    }

    int count() {
        return count;
    }

    /** Adds a row of zeros and returns its number. May replace the last page. */
    int add() {
        if (count == capacity) {
            grow();
            sizeInBytes = (long) capacity * width * Long.BYTES + (long) pageCount() * PAGE_OVERHEAD_BYTES;
        }
        return count++;
    }

    /**
     * Grows the last page, or adds one. The steps are small, since most partitions have few producers, and since all
     * partitions with the same producers take a step at once.
     */
    private void grow() {
        int page = capacity >> PAGE_BITS;
        int rows = capacity & (ROWS_PER_PAGE - 1);
        int added = Math.clamp(capacity / GROWTH_DIVISOR, 1, ROWS_PER_PAGE - rows);
        if (page == pages.length)
            pages = Arrays.copyOf(pages, Math.max(1, 2 * page));
        pages[page] = rows == 0 ? new long[added * width]
                : Arrays.copyOf(pages[page], (rows + added) * width);
        capacity += added;
    }

    /** Returns the page with a row, for reading. */
    long[] page(int row) {
        return pages[row >> PAGE_BITS];
    }

    /** Returns whether a copy may read the page with a row. */
    boolean isShared(int row) {
        int page = row >> PAGE_BITS;
        return page < isShared.length && isShared[page];
    }

    /** Returns the page with a row, for writing. Replaces the page first if a copy shares it. */
    long[] writablePage(int row) {
        int page = row >> PAGE_BITS;
        if (isShared(row)) {
            pages[page] = pages[page].clone();
            isShared[page] = false;
        }
        return pages[page];
    }

    /** Returns the index of a row's first long in its page. */
    int start(int row) {
        return (row & (ROWS_PER_PAGE - 1)) * width;
    }

    /** Adds a row with the content of a row of another list, and returns its number. */
    int addFrom(LongRows source, int sourceRow) {
        int row = add();
        System.arraycopy(source.page(sourceRow), source.start(sourceRow), writablePage(row), start(row),
                width);
        return row;
    }

    /** Returns a copy that another thread may use. Copies only the table of pages. */
    LongRows copy() {
        isShared = new boolean[pageCount()];
        Arrays.fill(isShared, true);
        LongRows copy = new LongRows(width);
        copy.pages = pages.clone();
        copy.isShared = isShared.clone();
        copy.count = count;
        copy.capacity = capacity;
        copy.sizeInBytes = sizeInBytes;
        return copy;
    }

    long sizeInBytes() {
        return sizeInBytes;
    }

    private int pageCount() {
        return (capacity + ROWS_PER_PAGE - 1) >> PAGE_BITS;
    }
}
