package io.tidemark.replication.record;

/**
 * A record found by its timestamp.
 *
 * @param timestampMs the record's timestamp
 * @param offset the record's offset
 * @param leaderEpoch the record's leader epoch
 */
public record TimestampedOffset(long timestampMs, long offset, int leaderEpoch) {
    /** The result of a lookup in a batch whose records cannot be read: a reader that begins there misses nothing. */
    public static TimestampedOffset atStartOf(RecordBatch batch, long minOffset) {
        return new TimestampedOffset(batch.maxOrBaseTimestamp(), Math.max(minOffset, batch.baseOffset()),
                batch.leaderEpoch());
    }
}
