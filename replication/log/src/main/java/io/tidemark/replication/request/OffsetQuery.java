package io.tidemark.replication.request;

/**
 * A ListOffsets query for one partition.
 *
 * @param timestampMs in milliseconds since the epoch, or one of the constants
 * @param currentLeaderEpoch the leader epoch known to the client, or {@link PartitionFetch#NO_EPOCH}
 * @param readCommitted whether the last stable offset is the limit instead of the high watermark (KIP-98)
 * @param byReplica whether the limit is the log end offset, as for replicas and debugging clients
 * @param leaderOnly whether followers refuse the query; debugging clients may query this replica whatever its role
 */
public record OffsetQuery(long timestampMs, int currentLeaderEpoch, boolean readCommitted,
        boolean byReplica, boolean leaderOnly) {
    public static final long LATEST = -1;
    public static final long EARLIEST = -2;

    /** The record with the greatest timestamp (KIP-734). */
    public static final long MAX_TIMESTAMP = -3;

    /** The first offset on the leader's own disk (KIP-405). */
    public static final long EARLIEST_LOCAL = -4;

    /** The last offset in remote storage (KIP-1005). */
    public static final long LATEST_TIERED = -5;

    /** The first offset that is not in remote storage yet (KIP-1023). */
    public static final long EARLIEST_PENDING_UPLOAD = -6;

    /** Creates a query that only the leader answers. */
    public OffsetQuery(long timestampMs, int currentLeaderEpoch, boolean readCommitted, boolean byReplica) {
        this(timestampMs, currentLeaderEpoch, readCommitted, byReplica, true);
    }
}
