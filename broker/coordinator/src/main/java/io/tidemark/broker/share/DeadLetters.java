package io.tidemark.broker.share;

/** Writes records that a share group has given up to its dead-letter topic (KIP-1191). Thread-safe. */
@FunctionalInterface
public interface DeadLetters {
    /**
     * Records that are given up together.
     *
     * @param leaderEpoch the epoch in which this broker leads the partition
     * @param lastOffset inclusive
     * @param deliveryCount how often they were delivered
     * @param isRejected whether a consumer has rejected them; otherwise they were delivered too often
     * @param reason what the consumer has said about it; may be empty
     */
    record GivenUp(SharePartitionId partition, int leaderEpoch, long firstOffset, long lastOffset,
            int deliveryCount, boolean isRejected, String reason) {
        public GivenUp {
            if (firstOffset < 0 || firstOffset > lastOffset)
                throw new IllegalArgumentException("offsets from " + firstOffset + " to " + lastOffset);
        }
    }

    /**
     * Writes one record for each of these offsets. Repeats it until it succeeds, or until the group is set to drop
     * records. If another broker leads the partition meanwhile, or this one in a later epoch, that is
     * the end of it: the next leader gives the records up again.
     *
     * @param done called once, on any thread; never after the end of the leader epoch
     */
    void write(GivenUp records, Runnable done);

    /** Whether a group has a dead-letter topic. Records of another one need not be written. */
    default boolean hasTopic(String groupId) {
        return true;
    }
}
