package io.tidemark.broker.share.partition;

/**
 * What a consumer says of records that it has got.
 *
 * @param last inclusive
 */
public record Acknowledgement(long first, long last, AcknowledgeType type) {}
