package io.tidemark.common.balance;

/** What a plan may do with a broker. */
public enum BrokerRole {
    /** It keeps, gets and loses replicas. */
    ACTIVE,

    /** It is not running, and keeps its replicas, since it may come back. */
    DOWN,

    /** It must not keep any replica. */
    DRAINED
}
