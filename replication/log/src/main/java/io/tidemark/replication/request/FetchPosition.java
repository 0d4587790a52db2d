package io.tidemark.replication.request;

/**
 * The position from which a follower fetches next. The fetcher sends it to the leader, and a response is only applied
 * if the follower is still at it.
 *
 * @param leader the broker to fetch from
 * @param leaderEpoch the leader epoch in which the replica follows
 * @param fetchOffset the end of the records that it has replicated; a synced log has them on disk
 * @param lastFetchedEpoch the epoch of the record before that offset, or {@link PartitionFetch#NO_EPOCH}
 * @param logStartOffset its log start offset
 * @param unverifiedOffset as in {@link FetchReader.Follower}
 * @param hasRoom as in {@link FetchReader.Follower}
 */
public record FetchPosition(int leader, int leaderEpoch, long fetchOffset, int lastFetchedEpoch,
        long logStartOffset, long unverifiedOffset, boolean hasRoom) {
    public FetchPosition(int leader, int leaderEpoch, long fetchOffset, int lastFetchedEpoch,
            long logStartOffset, long unverifiedOffset) {
        this(leader, leaderEpoch, fetchOffset, lastFetchedEpoch, logStartOffset, unverifiedOffset, true);
    }
}
