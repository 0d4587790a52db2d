package io.tidemark.replication.checkpoint;

/**
 * Thrown when a log is given a leader epoch that is older than its latest one. A leader and a follower check the epoch
 * before they append, so this means that the caller's own state is wrong.
 */
public final class LeaderEpochOutOfOrderException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    LeaderEpochOutOfOrderException(int epoch, long startOffset, int latestEpoch) {
        super("leader epoch " + epoch + " at offset " + startOffset + " after epoch " + latestEpoch);
    }
}
