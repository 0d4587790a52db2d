package io.tidemark.replication.record;

/**
 * A record found by its timestamp.
 *
 * @param timestampMs the record's timestamp
 * @param offset the record's offset
 * @param leaderEpoch the record's leader epoch
 */
public record TimestampedOffset(long timestampMs, long offset, int leaderEpoch) {}
