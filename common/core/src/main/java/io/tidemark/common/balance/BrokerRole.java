package io.tidemark.common.balance;

/** What a plan may do with a broker. */
public enum BrokerRole {
    /** It keeps, gets and loses replicas. */
    ACTIVE,

    /** It is cordoned, or not running and may come back: it keeps its replicas, and gets none. */
    DOWN,

    /** It must not keep any replica. */
    DRAINED
}
