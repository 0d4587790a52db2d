package io.tidemark.replication.record;

import org.apache.kafka.common.protocol.Errors;

/** The result of appending a batch on a leader. */
public sealed interface AppendOutcome {
    /**
     * The batch has its offsets and is staged; the next write puts it into the log.
     *
     * @param firstOffset the offset of its first record
     * @param lastOffset the offset of its last record
     * @param logAppendTimeMs the broker's timestamp of the batch, or -1 if the producer's timestamps are kept
     */
    record Appended(long firstOffset, long lastOffset, long logAppendTimeMs) implements AppendOutcome {}

    /**
     * The producer has sent the batch before (KIP-98); it is in the log already, and nothing was appended.
     *
     * @param firstOffset its first offset in the log; -1 if the batch is so old that this is not known any more
     * @param lastOffset its last offset in the log, or an upper bound of it if this is not known any more
     * @param timestampMs its greatest timestamp in the log
     */
    record Duplicate(long firstOffset, long lastOffset, long timestampMs) implements AppendOutcome {}

    /**
     * The batch was rejected; the log has not changed.
     *
     * @param error the error code for the producer
     * @param message the reason, for people
     */
    record Refused(Errors error, String message) implements AppendOutcome {}
}
