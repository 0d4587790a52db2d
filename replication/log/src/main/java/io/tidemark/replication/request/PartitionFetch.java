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
 */
public record PartitionFetch(FetchReader reader, long fetchOffset, int leaderEpoch, int lastFetchedEpoch,
        int maxBytes) {
    public static final int NO_EPOCH = -1;

    public PartitionFetch withoutLastFetchedEpoch() {
        return new PartitionFetch(reader, fetchOffset, leaderEpoch, NO_EPOCH, maxBytes);
    }

    public PartitionFetch withMaxBytes(int bytes) {
        return new PartitionFetch(reader, fetchOffset, leaderEpoch, lastFetchedEpoch, bytes);
    }
}
