package io.tidemark.replication.traffic;

/** What is counted of each topic. */
public enum TrafficKind {
    /** Records that were appended as the leader. */
    RECORDS_IN,
    /** Their bytes, compressed as they were sent. */
    BYTES_IN,
    /** Bytes of records sent to consumers. */
    BYTES_OUT,
    /** Bytes of records that were fetched from leaders. */
    REPLICATION_BYTES_IN,
    /** Bytes of records sent to followers. */
    REPLICATION_BYTES_OUT,
    /** Partitions in Produce requests. */
    PRODUCE_REQUESTS,
    /** Those that failed, except for errors of the client. */
    FAILED_PRODUCE_REQUESTS,
    /** Partitions read for Fetch requests of consumers and followers. */
    FETCH_REQUESTS,
    /** Those that failed, except for errors of the client. */
    FAILED_FETCH_REQUESTS
}
