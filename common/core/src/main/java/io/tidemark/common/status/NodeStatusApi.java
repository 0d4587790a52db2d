package io.tidemark.common.status;

/**
 * How NodeStatus is sent. A request has Kafka's header in version 1 (key, version, correlation id, client id) and a
 * {@link NodeStatusRequest}; a response has Kafka's header in version 0 (correlation id) and the
 * {@link StatusParts}. ApiVersions does not list the request, so it is not visible to Kafka's clients.
 *
 * <p>Fields are added to the messages without a new version, since protobuf ignores fields that it does not know. A
 * node that receives a newer version than its own responds in its own, the newest that it knows.
 *
 * <p>Each field of the request belongs to an operation, which has its own rules of access on the broker. New
 * operations share one field, as {@link NodeCall}s.
 */
public final class NodeStatusApi {
    /**
     * The API key. Kafka numbers its requests from 0 upwards and uses -1 for messages that are no requests, so a
     * negative key cannot clash; a node that does not know it closes the connection.
     */
    public static final short KEY = -100;

    /** The name of the request in the audit log. */
    public static final String NAME = "NodeStatus";

    /** The newest version that this code knows. */
    public static final short VERSION = 0;

    public static final short REQUEST_HEADER_VERSION = 1;
    public static final short RESPONSE_HEADER_VERSION = 0;

    /** The client id with which the commands send it. */
    public static final String CLIENT_ID = "tidemark-status";
    /** The size above which a request is not accepted: the reversal of a mirror with 20,000 topics. */
    public static final int MAX_REQUEST_BYTES = 1 << 20;

    /** The same for a request that is not about a mirror: some hundred names of topics. */
    public static final int MAX_STATUS_REQUEST_BYTES = 64 << 10;

    /** The maximum number of topics whose deletion a broker forecasts; their ids fit into one request. */
    public static final int MAX_OUTLOOK_TOPICS = 2_000;

    /** The most SCRAM credentials that one call compares. */
    public static final int MAX_CHECKED_CREDENTIALS = 100;

    /** The maximum number of partitions in a response. */
    public static final int MAX_PARTITIONS = 1_000;

    /** The maximum number of topics with acks 0 or 1 and without protection in a response. */
    public static final int MAX_UNPROTECTED_TOPICS = 1_000;

    /** The maximum number of clients above their quotas in a response. */
    public static final int MAX_CLIENTS = 1_000;

    /** The maximum number of share partitions in a response, of all requested groups together. */
    public static final int MAX_SHARE_PARTITIONS = 5_000;

    /** The most partitions with remote storage in a response, and the longest text of the problem of one. */
    public static final int MAX_TIERED_PARTITIONS = 4_000;
    public static final int MAX_PROBLEM_CHARS = 300;

    /** The maximum number of share groups in a request. */
    public static final int MAX_SHARE_GROUPS = 100;

    /** The most places of {@code SharePartitionStatus.deliveries}: no group may deliver a record more often. */
    public static final int MAX_DELIVERIES = 25;

    /** The size above which a response is not accepted: 50,000 mirrored partitions, each with a problem. */
    public static final int MAX_RESPONSE_BYTES = 32 << 20;

    private static final double NEAR_BUDGET = 0.8;

    private NodeStatusApi() {}

    /** Whether so much of a memory budget is used that the node's log and {@code cluster status} warn of it. */
    public static boolean isNearBudget(long usedBytes, long limitBytes) {
        return usedBytes > limitBytes * NEAR_BUDGET;
    }
}
