package io.tidemark.replication.traffic;

import org.apache.kafka.common.protocol.Errors;

/** The counts of one topic, of its partitions on one shard. Owned by the shard. */
public final class TopicTraffic {
    private final String topic;
    private long recordsIn;
    private long bytesIn;
    private long bytesOut;
    private long withheldBytes;
    private long replicationBytesIn;
    private long replicationBytesOut;
    private long produceRequests;
    private long failedProduceRequests;
    private long fetchRequests;
    private long failedFetchRequests;
    private long weakAcksMs = Long.MIN_VALUE;

    TopicTraffic(String topic) {
        this.topic = topic;
    }

    public String topic() {
        return topic;
    }

    /** Counts records that were appended as the leader. */
    public void appended(long records, long bytes) {
        recordsIn += records;
        bytesIn += bytes;
    }

    /** Counts records that were sent to a consumer. */
    public void sentToConsumer(long bytes) {
        long counted = Math.min(withheldBytes, bytes);
        withheldBytes -= counted;
        bytesOut += bytes - counted;
    }

    /** Notes that counted records were not sent after all. A counter must not fall, so the next ones are not counted. */
    public void withheldFromConsumer(long bytes) {
        withheldBytes += bytes;
    }

    /** Counts records that were sent to a follower. */
    public void sentToFollower(long bytes) {
        replicationBytesOut += bytes;
    }

    /** Counts records that came from the leader. */
    public void receivedFromLeader(long bytes) {
        replicationBytesIn += bytes;
    }

    /** Counts a partition in a Produce request. */
    public void produced(Errors error) {
        produceRequests++;
        // A corrupt batch comes from the client here, and from the disk in a fetch.
        if (isFailure(error) && error != Errors.CORRUPT_MESSAGE)
            failedProduceRequests++;
    }

    /** Notes a write that was accepted with acks 0 or 1, by the monotonic clock. It is for advice only, and not copied. */
    public void acceptedWithWeakAcks(long arrivedMs) {
        weakAcksMs = Math.max(weakAcksMs, arrivedMs);
    }

    boolean hasWeakAcksSince(long sinceMs) {
        return weakAcksMs >= sinceMs;
    }

    /** Counts a partition that was read for a Fetch request. */
    public void fetched(Errors error) {
        fetchRequests++;
        if (isFailure(error))
            failedFetchRequests++;
    }

    /** Returns whether the broker could not do what it should; clients cause the other errors, or expect them. */
    private static boolean isFailure(Errors error) {
        return switch (error) {
            case UNKNOWN_SERVER_ERROR, KAFKA_STORAGE_ERROR, CORRUPT_MESSAGE, REQUEST_TIMED_OUT,
                    NOT_ENOUGH_REPLICAS,
                    NOT_ENOUGH_REPLICAS_AFTER_APPEND, COORDINATOR_NOT_AVAILABLE ->
                true;
            default -> false;
        };
    }

    public long get(TrafficKind kind) {
        return switch (kind) {
            case RECORDS_IN -> recordsIn;
            case BYTES_IN -> bytesIn;
            case BYTES_OUT -> bytesOut;
            case REPLICATION_BYTES_IN -> replicationBytesIn;
            case REPLICATION_BYTES_OUT -> replicationBytesOut;
            case PRODUCE_REQUESTS -> produceRequests;
            case FAILED_PRODUCE_REQUESTS -> failedProduceRequests;
            case FETCH_REQUESTS -> fetchRequests;
            case FAILED_FETCH_REQUESTS -> failedFetchRequests;
        };
    }

    /** Returns a copy, for other threads. */
    public TopicTraffic copy() {
        TopicTraffic copy = new TopicTraffic(topic);
        copy.add(this);
        return copy;
    }

    /** Adds the counts of another object. */
    public void add(TopicTraffic other) {
        recordsIn += other.recordsIn;
        bytesIn += other.bytesIn;
        bytesOut += other.bytesOut;
        replicationBytesIn += other.replicationBytesIn;
        replicationBytesOut += other.replicationBytesOut;
        produceRequests += other.produceRequests;
        failedProduceRequests += other.failedProduceRequests;
        fetchRequests += other.fetchRequests;
        failedFetchRequests += other.failedFetchRequests;
    }
}
