package io.tidemark.replication.request;

/**
 * A batch that a leader has appended, and that a later leader may still commit.
 *
 * @param leaderEpoch the epoch in which it was appended
 * @param success the result if it is committed
 * @param deadlineMs when its request times out, by the monotonic clock
 */
public record UncommittedBatch(int leaderEpoch, ProduceResult success, long deadlineMs) {}
