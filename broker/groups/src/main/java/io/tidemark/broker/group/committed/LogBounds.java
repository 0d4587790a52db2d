package io.tidemark.broker.group.committed;

/** The offsets between which a partition has records for consumers. */
public record LogBounds(long logStartOffset, long highWatermark) {}
