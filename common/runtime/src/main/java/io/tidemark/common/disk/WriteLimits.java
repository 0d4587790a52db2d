package io.tidemark.common.disk;

import io.tidemark.common.system.ProcessFiles;

/**
 * The limits for the writes to each log directory.
 *
 * @param maxDirtyBytes how much may be only in the page cache
 * @param mayBorrow whether a directory may exceed that while the system has room for more
 * @param flushThreads how many flushes run at once
 */
public record WriteLimits(long maxDirtyBytes, boolean mayBorrow, int flushThreads) {
    /** The least for {@code maxDirtyBytes}: a few fetch responses. */
    public static final long MIN_DIRTY_BYTES = 16L << 20;

    /** Linux throttles at 15 % of the available memory by default. Three nodes on one machine stay below that. */
    private static final int DIRTY_ONE_IN = 20;

    /**
     * Returns the limits for this process, by its heap and the memory of its machine or container.
     *
     * @param maxDirtyBytes negative to derive it from the memory, and to allow borrowing
     */
    public static WriteLimits of(long maxDirtyBytes, int directories, int flushThreads) {
        long dirtyBytes = maxDirtyBytes >= 0 ? maxDirtyBytes
                : (ProcessFiles.memoryBytes() - Runtime.getRuntime().maxMemory()) / DIRTY_ONE_IN
                        / directories;
        return new WriteLimits(Math.max(MIN_DIRTY_BYTES, dirtyBytes), maxDirtyBytes < 0, flushThreads);
    }
}
