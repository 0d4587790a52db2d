package io.tidemark.broker.share.partition;

/**
 * The records of a share partition that wait for something other than a consumer.
 *
 * @param blocked those that wait for an earlier record of their key, as far as the leader has read
 * @param backingOff those that wait for a retry
 * @param isFull whether there are so many of them that no further records are read
 */
public record Backlog(long blocked, long backingOff, boolean isFull) {
    static final Backlog NONE = new Backlog(0, 0, false);
}
