package io.tidemark.replication.space;

/**
 * Forecasts when a disk has used up its space, from the free space in the last quarter of an hour. A trend counts for
 * four times as long as it has lasted: half a minute of writing is no basis for a forecast of an hour. Retention
 * frees much space at a time and will do so again; where that has happened, only the least free space between such times
 * shows a trend. Used by one thread.
 */
final class SpaceTrend {
    static final long NEVER = Long.MAX_VALUE;

    /** The interval between two samples in milliseconds. */
    static final long SAMPLE_MS = 10_000;

    /** The number of samples. */
    static final int SAMPLES = 90;

    /** How many times as long as it has lasted a trend counts. */
    private static final int TRUSTED = 4;

    /** The shortest trend, in milliseconds. */
    private static final long SHORTEST_MS = 30_000;

    /** Space was freed in earnest if it was more than this part of the disk. */
    private static final int FREED_PART = 1_000;

    private final long[] free = new long[SAMPLES];
    private final long[] atMs = new long[SAMPLES];
    private int count;

    /** Removes all samples: the disk was full, and its use from now on is different. */
    void restart() {
        count = 0;
    }

    /** Adds a sample, unless the last one is recent. */
    void add(long nowMs, long freeBytes) {
        if (count > 0 && nowMs - atMs(count - 1) < SAMPLE_MS)
            return;
        free[count % SAMPLES] = freeBytes;
        atMs[count % SAMPLES] = nowMs;
        count++;
    }

    /**
     * Returns in how many milliseconds {@code leftBytes} more will be used, or {@link #NEVER} if that is not in sight.
     *
     * @param totalBytes the size of the disk
     */
    long forecastMs(long nowMs, long freeBytes, long leftBytes, long totalBytes) {
        if (count == 0)
            return NEVER;
        int oldest = Math.max(0, count - SAMPLES);
        if (wasFreed(oldest, totalBytes))
            return byLows(oldest, nowMs, freeBytes, leftBytes);
        long forecastMs = NEVER;
        for (int i = oldest; i < count; i++)
            forecastMs = Math.min(forecastMs, forecastMs(free(i) - freeBytes, nowMs - atMs(i), leftBytes));
        return forecastMs;
    }

    private boolean wasFreed(int oldest, long totalBytes) {
        for (int i = oldest + 1; i < count; i++) {
            if (free(i) - free(i - 1) > totalBytes / FREED_PART)
                return true;
        }
        return false;
    }

    /** Compares the least free space in the newer half of the time with that in the older half. */
    private long byLows(int oldest, long nowMs, long freeBytes, long leftBytes) {
        int middle = (oldest + count) / 2;
        long older = Long.MAX_VALUE;
        for (int i = oldest; i < middle; i++) older = Math.min(older, free(i));
        long newer = freeBytes;
        for (int i = middle; i < count; i++) newer = Math.min(newer, free(i));
        return forecastMs(older - newer, nowMs - atMs(middle), leftBytes);
    }

    private static long forecastMs(long usedBytes, long withinMs, long leftBytes) {
        if (usedBytes <= 0 || withinMs < SHORTEST_MS)
            return NEVER;
        double ms = (double) leftBytes * withinMs / usedBytes;
        return ms <= (double) TRUSTED * withinMs ? (long) ms : NEVER;
    }

    private long free(int sample) {
        return free[sample % SAMPLES];
    }

    private long atMs(int sample) {
        return atMs[sample % SAMPLES];
    }
}
