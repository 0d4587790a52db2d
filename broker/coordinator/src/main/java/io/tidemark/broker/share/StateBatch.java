package io.tidemark.broker.share;

/**
 * Neighbouring offsets with the same state.
 *
 * @param lastOffset inclusive
 * @param deliveryCount how often the records were delivered
 * @param retryAtMs when the pause before their next delivery ends, on the wall clock of the leader that began it; or
 *     {@link #NO_PAUSE}. It is negated if a consumer has chosen the pause: the largest state has no room for a field
 * @param reason why a consumer has rejected records that wait for their dead letters; may be empty
 */
public record StateBatch(long firstOffset, long lastOffset, DeliveryState state, int deliveryCount,
        long retryAtMs, String reason) {
    public static final long NO_PAUSE = 0;

    public StateBatch(long firstOffset, long lastOffset, DeliveryState state, int deliveryCount) {
        this(firstOffset, lastOffset, state, deliveryCount, NO_PAUSE, "");
    }

    /** Returns the same state for other offsets. */
    public StateBatch withOffsets(long first, long last) {
        return new StateBatch(first, last, state, deliveryCount, retryAtMs, reason);
    }
}
