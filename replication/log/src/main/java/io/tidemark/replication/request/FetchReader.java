package io.tidemark.replication.request;

/** The kind of client that fetches, which determines the offset up to which it may read. */
public sealed interface FetchReader {
    /**
     * A consumer, which reads committed records.
     *
     * @param readCommitted whether records of open and aborted transactions are hidden from it (KIP-98)
     * @param leaderOnly whether only the leader may serve it, as before KIP-392
     * @param location its rack and listener; a leader may redirect it to a follower there
     * @param client tells consumers apart when they take turns at a disk; 0 for the broker's own reads
     */
    record Consumer(boolean readCommitted, boolean leaderOnly,
            ConsumerLocation location, int client) implements FetchReader {
        public Consumer(boolean readCommitted, boolean leaderOnly, ConsumerLocation location) {
            this(readCommitted, leaderOnly, location, 0);
        }

        /** Creates a consumer that is never redirected. */
        public Consumer(boolean readCommitted, boolean leaderOnly) {
            this(readCommitted, leaderOnly, ConsumerLocation.UNKNOWN);
        }
    }

    /**
     * A replica of another broker that repairs its log. It reads below the high watermark of any replica, and gets all
     * batches as they are, including those that compaction has emptied.
     */
    record Repair() implements FetchReader {}

    /**
     * A follower, which reads up to the log end offset. Its fetch offset tells the leader how much it has replicated.
     *
     * @param brokerId the follower's broker id
     * @param brokerEpoch the epoch of its broker's registration
     * @param logStartOffset its own log start offset
     * @param unverifiedOffset from where on its records may differ from the leader's although their epochs are equal. It
     *     is sent as the fetch's high watermark (KIP-1166)
     * @param hasRoom whether its disk takes records. Otherwise the fetch only exchanges offsets, so that the follower
     *     deletes what the leader has deleted, and is no sign of progress
     */
    record Follower(int brokerId, long brokerEpoch, long logStartOffset, long unverifiedOffset,
            boolean hasRoom) implements FetchReader {
        public static final long ALL_VERIFIED = Long.MAX_VALUE;
        /** The maximal bytes in the fetch of a follower without room. No config allows this value. */
        public static final int NO_ROOM = -1;

        public Follower(int brokerId, long brokerEpoch, long logStartOffset, long unverifiedOffset) {
            this(brokerId, brokerEpoch, logStartOffset, unverifiedOffset, true);
        }
    }
}
