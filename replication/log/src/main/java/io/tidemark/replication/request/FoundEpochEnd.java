package io.tidemark.replication.request;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import org.apache.kafka.common.protocol.Errors;

/** The result of OffsetForLeaderEpoch for one partition. */
public record FoundEpochEnd(Errors error, EpochEndOffset end) {
    public static FoundEpochEnd failed(Errors error) {
        return new FoundEpochEnd(error, EpochEndOffset.UNDEFINED);
    }
}
