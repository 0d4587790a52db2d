package io.tidemark.replication.record;

/** The result of reading from a log. */
public sealed interface LogRead {
    /**
     * Record batches. The first one may begin before the requested offset, and contains it.
     *
     * @param region the region of the segment that contains them; the reader releases it
     */
    record Records(LogRegion region) implements LogRead {}

    /** No records. */
    enum Nothing implements LogRead {
        /**
         * The offset is the log end offset or the reader's upper bound, or compaction has left no record between the
         * two.
         */
        AT_END,
        /** The read has stopped at its limit of skipped empty batches; the next read continues from there. */
        SEARCHING,
        /** The next batch is larger than the reader's limit. */
        BATCH_TOO_LARGE
    }

    /**
     * The offset is not in the log.
     *
     * @param logStartOffset the first offset in the log
     * @param logEndOffset the offset after the last one
     */
    record OutOfRange(long logStartOffset, long logEndOffset) implements LogRead {}

    /**
     * The batch that contains the offset is damaged; it is not returned.
     *
     * @param damage the place and the kind of the damage
     */
    record Damaged(Damage damage) implements LogRead {}
}
