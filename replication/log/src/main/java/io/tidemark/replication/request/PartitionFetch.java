package io.tidemark.replication.request;

/**
 * A fetch of one partition.
 *
 * @param reader the consumer or follower that fetches
 * @param fetchOffset the first offset to read
 * @param leaderEpoch the leader epoch known to the reader, or {@link #NO_EPOCH}
 * @param lastFetchedEpoch the epoch of the record before that offset in the reader's log, or {@link #NO_EPOCH}
 *     (KIP-595)
 * @param maxBytes the maximum number of bytes to return
 * @param sendOffset where a pipelined fetch reads instead of at {@code fetchOffset}, since the records in between are on
 *     their way to the follower; otherwise {@link #NOT_PIPELINED}. It does not count as the follower's progress
 */
public record PartitionFetch(FetchReader reader, long fetchOffset, int leaderEpoch, int lastFetchedEpoch,
        int maxBytes, long sendOffset) {
    public static final int NO_EPOCH = -1;
    public static final long NOT_PIPELINED = -1;

    public PartitionFetch(FetchReader reader, long fetchOffset, int leaderEpoch, int lastFetchedEpoch,
            int maxBytes) {
        this(reader, fetchOffset, leaderEpoch, lastFetchedEpoch, maxBytes, NOT_PIPELINED);
    }

    public boolean isPipelined() {
        return sendOffset != NOT_PIPELINED;
    }

    /** Returns the offset at which the read begins. */
    public long readOffset() {
        return isPipelined() ? sendOffset : fetchOffset;
    }

    public PartitionFetch withSendOffset(long offset) {
        return new PartitionFetch(reader, fetchOffset, leaderEpoch, lastFetchedEpoch, maxBytes, offset);
    }

    public PartitionFetch withoutLastFetchedEpoch() {
        return new PartitionFetch(reader, fetchOffset, leaderEpoch, NO_EPOCH, maxBytes, sendOffset);
    }

    /** Returns the same position with another limit and send offset. */
    public PartitionFetch with(int newMaxBytes, long newSendOffset) {
        return newMaxBytes == maxBytes && newSendOffset == sendOffset ? this
                : new PartitionFetch(reader, fetchOffset, leaderEpoch, lastFetchedEpoch, newMaxBytes,
                        newSendOffset);
    }
}
