package io.tidemark.replication.metadata;

import io.tidemark.common.metadata.image.BrokerIds;

/**
 * The ISR of a partition once a proposal is committed.
 *
 * @param isr the current ISR
 * @param partitionEpoch the current partition epoch
 */
public record CommittedIsr(int leaderEpoch, BrokerIds isr, int partitionEpoch) {}
