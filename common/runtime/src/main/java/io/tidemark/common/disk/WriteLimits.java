package io.tidemark.common.disk;

import io.tidemark.common.system.ProcessFiles;

/**
 * The limits for the writes to each log directory.
 *
 * @param maxDirtyBytes how much may be only in the page cache
 * @param mayBorrow whether a directory may exceed that while the system has room for more
 * @param maxWaitMs how long a shard waits for a queued write before it continues without it
 * @param maxDeferredBytes the heap for such writes of one shard; beyond it the shard waits, however long it takes
 * @param flushThreads how many flushes run at once
 * @param isQueued whether threads of the directory carry out the shards' writes
 */
public record WriteLimits(long maxDirtyBytes, boolean mayBorrow, long maxWaitMs, long maxDeferredBytes,
        int flushThreads, boolean isQueued) {
    /** The least for {@code maxDirtyBytes}: a few fetch responses. */
    public static final long MIN_DIRTY_BYTES = 16L << 20;

    /** Longer than the longest pause of Linux's own throttling. */
    private static final long MAX_WAIT_MS = 250;

    /** Linux throttles at 15 % of the available memory by default. Three nodes on one machine stay below that. */
    private static final int DIRTY_ONE_IN = 20;

    private static final int DEFERRED_ONE_IN = 4;

    /**
     * Returns the limits for this process, by its heap and the memory of its machine or container.
     *
     * @param maxDirtyBytes negative to derive it from the memory, and to allow borrowing
     */
    public static WriteLimits of(long maxDirtyBytes, int directories, int shards, int flushThreads,
            boolean isQueued) {
        long heapBytes = Runtime.getRuntime().maxMemory();
        long dirtyBytes = maxDirtyBytes >= 0 ? maxDirtyBytes
                : (ProcessFiles.memoryBytes() - heapBytes) / DIRTY_ONE_IN / directories;
        return new WriteLimits(Math.max(MIN_DIRTY_BYTES, dirtyBytes), maxDirtyBytes < 0, MAX_WAIT_MS,
                heapBytes / DEFERRED_ONE_IN / directories / shards, flushThreads, isQueued);
    }
}
