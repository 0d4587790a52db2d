package io.tidemark.broker.share.partition;

/** What consumers can say of a record, in the order of the numbers in Kafka's protocol. */
public enum AcknowledgeType {
    /** There is no such record: compaction has removed it. */
    GAP,
    /** It is processed. */
    ACCEPT,
    /** It is to be delivered again. */
    RELEASE,
    /** Nobody can process it. */
    REJECT,
    /** The consumer needs more time (KIP-1222). */
    RENEW,
    /** The HTTP gateway has not passed it on, so this delivery does not count. Kafka's protocol lacks this type. */
    RETURN
}
