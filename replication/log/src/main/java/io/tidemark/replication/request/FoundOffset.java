package io.tidemark.replication.request;

import org.apache.kafka.common.protocol.Errors;

/**
 * The result of an {@link OffsetQuery}.
 *
 * @param timestampMs the timestamp of the record found, or -1
 * @param offset -1 if there is no such record
 * @param leaderEpoch the epoch of that offset, or -1
 */
public record FoundOffset(Errors error, long timestampMs, long offset, int leaderEpoch) {
    /**
     * The search is unfinished. The caller repeats the query as a new task, so that other tasks of the shard can run
     * in between.
     */
    public static final FoundOffset SEARCH_UNFINISHED = new FoundOffset(Errors.OFFSET_NOT_AVAILABLE, -2, -2,
            -2);

    /**
     * Records must be loaded, downloaded or repaired first. The caller repeats the query when the partition wakes its pending
     * fetches.
     */
    public static final FoundOffset PENDING = new FoundOffset(Errors.OFFSET_NOT_AVAILABLE, -3, -3, -3);

    public static FoundOffset failed(Errors error) {
        return new FoundOffset(error, -1, -1, -1);
    }

    public static FoundOffset of(long timestampMs, long offset, int leaderEpoch) {
        return new FoundOffset(Errors.NONE, timestampMs, offset, leaderEpoch);
    }

    /** Returns whether the query must be repeated later. */
    public boolean isPending() {
        return equals(PENDING);
    }

    /** Returns whether the query must be repeated at once. */
    public boolean isSearchUnfinished() {
        return equals(SEARCH_UNFINISHED);
    }
}
