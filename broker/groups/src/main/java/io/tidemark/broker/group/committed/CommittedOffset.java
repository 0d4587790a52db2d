package io.tidemark.broker.group.committed;

import org.apache.kafka.common.Uuid;

/**
 * A group's committed offset in a partition.
 *
 * @param offset the next record to read
 * @param leaderEpoch of the last record that was read; -1 if the client did not send it
 * @param metadata a text of the client; never null, empty if there is none
 * @param commitTimestampMs the broker's wall-clock time of the commit
 * @param expireTimestampMs the expiration that old clients could set; -1 for the broker's retention
 * @param topicId of the topic; {@link Uuid#ZERO_UUID} if the client committed by name
 * @param lastCopiedOffset if a client has committed while the topic was a mirror's read-only copy: the offset that the
 *     mirror had stored before, or -1; otherwise {@link #NOT_ON_COPY}
 */
public record CommittedOffset(long offset, int leaderEpoch, String metadata, long commitTimestampMs,
        long expireTimestampMs, Uuid topicId, long lastCopiedOffset) {
    public static final int NO_LEADER_EPOCH = -1;
    public static final long NO_TIMESTAMP = -1;
    public static final long NOT_ON_COPY = Long.MIN_VALUE;

    /** Returns whether a client has committed it while the topic was a mirror's read-only copy. */
    public boolean isOnCopy() {
        return lastCopiedOffset != NOT_ON_COPY;
    }
}
