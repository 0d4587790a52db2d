package io.tidemark.replication.request;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of a fetch for one partition.
 *
 * @param highWatermark -1 if there is an error
 * @param lastStableOffset -1 if there is an error
 * @param logStartOffset the partition's log start offset, also with {@link Errors#OFFSET_OUT_OF_RANGE}; -1 with other
 *     errors
 * @param diverging where the reader's log diverges from this one, or null; if set, there are no records (KIP-595)
 * @param aborted the aborted transactions in the records; empty unless the reader uses {@code read_committed}
 * @param records the records, which the receiver must release, or null
 * @param preferredReadReplica the broker that the consumer is to read from instead, in which case there are no
 *     records, or {@link #NO_REPLICA} (KIP-392)
 * @param rest what remains to be read after these records
 */
public record FetchedPartition(Errors error, long highWatermark, long lastStableOffset, long logStartOffset,
        @Nullable EpochEndOffset diverging, List<AbortedTransaction> aborted, @Nullable LogRegion records,
        int preferredReadReplica, Rest rest) {
    public static final int NO_REPLICA = -1;

    /** What remains for the reader after this result. */
    public enum Rest {
        /** Nothing, or more than fits into the response. The reader is woken when there is more. */
        NONE,
        /** Records that are withheld from a throttled follower. It is not woken for them. */
        THROTTLED,
        /** A batch that does not fit into what other partitions have left of the response. The reader is not woken for it. */
        BATCH_TOO_LARGE,
        /** Records in a newer segment, or after a full piece of a follower's fetch. Waiting would add none. */
        IN_NEWER_SEGMENT,
        /**
         * Possibly records behind many batches that compaction has emptied. The next read continues the search; the
         * reader is not woken for it.
         */
        SEARCH_UNFINISHED,
        /** Records that are being loaded from the disk. The reader is woken when it can get further. */
        LOADING
    }

    public FetchedPartition(Errors error, long highWatermark, long lastStableOffset, long logStartOffset,
            @Nullable EpochEndOffset diverging, List<AbortedTransaction> aborted,
            @Nullable LogRegion records, Rest rest) {
        this(error, highWatermark, lastStableOffset, logStartOffset, diverging, aborted, records, NO_REPLICA,
                rest);
    }

    /** Returns a result that has only an error. */
    public static FetchedPartition failed(Errors error) {
        return failed(error, -1);
    }

    public static FetchedPartition failed(Errors error, long logStartOffset) {
        return new FetchedPartition(error, -1, -1, logStartOffset, null, List.of(), null, Rest.NONE);
    }

    public int bytes() {
        return records == null ? 0 : records.bytes();
    }

    /** Releases the records and returns the result without them, for a throttled follower. */
    public FetchedPartition withoutRecords() {
        release();
        return new FetchedPartition(error, highWatermark, lastStableOffset, logStartOffset, diverging,
                aborted, null, preferredReadReplica, Rest.THROTTLED);
    }

    /** Returns the same records with offsets that have moved meanwhile. */
    public FetchedPartition withHighWatermark(long newHighWatermark, long newLastStableOffset) {
        return new FetchedPartition(error, newHighWatermark, newLastStableOffset, logStartOffset, diverging,
                aborted,
                records, rest);
    }

    /** Returns the same records of a log that begins in remote storage. */
    public FetchedPartition withLogStartOffset(long newLogStartOffset) {
        return new FetchedPartition(error, highWatermark, lastStableOffset, newLogStartOffset, diverging,
                aborted,
                records, preferredReadReplica, rest);
    }

    /** Returns whether the fetch must be answered at once, however few bytes there are. */
    public boolean isUrgent() {
        return error != Errors.NONE || diverging != null || isRedirected();
    }

    /** Returns whether there are records and waiting would not add any. */
    public boolean isFull() {
        return rest == Rest.IN_NEWER_SEGMENT || isBatchTooLarge();
    }

    /** Returns whether the next batch does not fit into this response. */
    public boolean isBatchTooLarge() {
        return rest == Rest.BATCH_TOO_LARGE;
    }

    /** Returns whether records are withheld from a throttled follower. */
    public boolean isThrottled() {
        return rest == Rest.THROTTLED;
    }

    /** Returns whether the search for records is unfinished. */
    public boolean isSearchUnfinished() {
        return rest == Rest.SEARCH_UNFINISHED;
    }

    /** Returns whether the records are being loaded from the disk. */
    public boolean isLoading() {
        return rest == Rest.LOADING;
    }

    /** Returns whether the consumer is redirected to another replica. */
    public boolean isRedirected() {
        return preferredReadReplica != NO_REPLICA;
    }

    /** Releases the records if they are not sent. */
    public void release() {
        if (records != null)
            records.release();
    }
}
