package io.tidemark.replication.checkpoint;

/**
 * The end of a leader epoch in a log (KIP-101, KIP-279): the response to OffsetForLeaderEpoch.
 *
 * @param leaderEpoch the largest epoch of the log that is not larger than the requested one, or the requested one if
 *     the log begins later; -1 if unknown
 * @param endOffset the offset after that epoch's last record; -1 if unknown
 */
public record EpochEndOffset(int leaderEpoch, long endOffset) {
    /** The end is unknown: the log has no epochs, or none as late as the requested one. */
    public static final EpochEndOffset UNDEFINED = new EpochEndOffset(-1, -1);
}
