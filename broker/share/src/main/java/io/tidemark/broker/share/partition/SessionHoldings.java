package io.tidemark.broker.share.partition;

/**
 * What decides whether a session may take records. Clients fetch ahead, and a record on its last delivery would be
 * given up if another one crashes its consumer. So a session never holds a last delivery together with other records.
 *
 * @param hasRecords whether the session has records that it has not acknowledged
 * @param hasLastDelivery whether one of them is on its last delivery
 * @param isLastDeliveryDue whether the next record of one of the partitions has only one delivery left
 */
public record SessionHoldings(boolean hasRecords, boolean hasLastDelivery, boolean isLastDeliveryDue) {
    public static final SessionHoldings NONE = new SessionHoldings(false, false, false);

    /** Stands for the partitions of a shard that is overloaded: the session takes nothing this time. */
    public static final SessionHoldings UNKNOWN = new SessionHoldings(true, true, true);

    /** Returns the holdings in the partitions of both. */
    public SessionHoldings plus(SessionHoldings other) {
        return new SessionHoldings(hasRecords || other.hasRecords, hasLastDelivery || other.hasLastDelivery,
                isLastDeliveryDue || other.isLastDeliveryDue);
    }

    /**
     * Whether the session has to acknowledge its records before it gets any others. If it kept getting those of other
     * partitions, it might never be free for a last delivery.
     */
    public boolean mustAcknowledgeFirst() {
        return hasLastDelivery || (hasRecords && isLastDeliveryDue);
    }
}
