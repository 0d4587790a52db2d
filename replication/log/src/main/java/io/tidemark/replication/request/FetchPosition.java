package io.tidemark.replication.request;

/**
 * The position from which a follower fetches next. The fetcher sends it to the leader, and a response is only applied
 * if the follower is still at it.
 *
 * @param leader the broker to fetch from
 * @param leaderEpoch the leader epoch in which the replica follows
 * @param fetchOffset its log end offset; with {@code flush.messages=1} everything below it is flushed
 * @param lastFetchedEpoch the epoch of its last record, or {@link PartitionFetch#NO_EPOCH}
 * @param logStartOffset its log start offset
 * @param unverifiedOffset as in {@link FetchReader.Follower}
 */
public record FetchPosition(int leader, int leaderEpoch, long fetchOffset, int lastFetchedEpoch,
        long logStartOffset, long unverifiedOffset) {}
