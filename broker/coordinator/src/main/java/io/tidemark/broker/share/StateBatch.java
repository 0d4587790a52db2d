package io.tidemark.broker.share;

/**
 * Neighbouring offsets with the same state.
 *
 * @param lastOffset inclusive
 * @param deliveryCount how often the records were delivered
 */
public record StateBatch(long firstOffset, long lastOffset, DeliveryState state, int deliveryCount) {}
