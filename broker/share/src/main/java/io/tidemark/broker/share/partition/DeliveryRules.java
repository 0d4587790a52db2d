package io.tidemark.broker.share.partition;

/**
 * The configs of a share group that its deliveries follow.
 *
 * @param lockMs how long a consumer may keep a record
 * @param deliveryLimit how often a record is delivered before it is given up
 * @param maxInFlight how many records of a partition may be with consumers, or ready for them, at once
 * @param mayRenew whether consumers may keep records for longer
 * @param hasDeadLetters whether records that are given up go to a dead-letter topic
 * @param backoff when a released record is delivered again
 * @param maxBackingOff how many records may wait for a retry without counting towards {@code maxInFlight}
 * @param isOrdered whether a record waits until the earlier ones of its key are decided
 */
record DeliveryRules(int lockMs, int deliveryLimit, int maxInFlight, boolean mayRenew, boolean hasDeadLetters,
        ReleaseBackoff backoff, int maxBackingOff, boolean isOrdered) {
    DeliveryRules withMaxInFlight(int records) {
        return new DeliveryRules(lockMs, deliveryLimit, records, mayRenew, hasDeadLetters, backoff,
                maxBackingOff, isOrdered);
    }
}
