package io.tidemark.broker.share.partition;

/**
 * The configs of a share group that its deliveries follow.
 *
 * @param lockMs how long a consumer may keep a record
 * @param deliveryLimit how often a record is delivered before it is given up
 * @param maxInFlight how many records of a partition may be undecided at once
 * @param mayRenew whether consumers may keep records for longer
 * @param hasDeadLetters whether records that are given up go to a dead-letter topic
 * @param backoff when a released record is delivered again
 */
record DeliveryRules(int lockMs, int deliveryLimit, int maxInFlight, boolean mayRenew, boolean hasDeadLetters,
        ReleaseBackoff backoff) {}
