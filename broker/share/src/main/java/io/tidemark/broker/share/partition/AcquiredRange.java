package io.tidemark.broker.share.partition;

/**
 * Records that a session has got.
 *
 * @param last inclusive
 * @param deliveryCount how often they were delivered, including now
 */
public record AcquiredRange(long first, long last, int deliveryCount) {
    /** Returns the number of offsets. */
    public long count() {
        return last - first + 1;
    }
}
