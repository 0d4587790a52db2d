package io.tidemark.replication.partition;

import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.throttle.ReplicaThrottle;
import io.tidemark.replication.traffic.TopicTraffic;

/** Counts the bytes that enter and leave one replica, for metrics, the balance of brokers and throttles. Owned by the shard. */
final class ReplicaTraffic {
    private final TopicTraffic topic;
    private final ReplicaThrottle throttle;

    /** The bytes that clients have written since {@link #takeAppendedBytes}. */
    private long appendedBytes;
    private long withheldFromFollowersBytes;

    ReplicaTraffic(TopicTraffic topic, ReplicaThrottle throttle) {
        this.topic = topic;
        this.throttle = throttle;
    }

    TopicTraffic topic() {
        return topic;
    }

    ReplicaThrottle throttle() {
        return throttle;
    }

    /** Counts a batch that was appended as the leader. */
    void appended(long records, int bytes) {
        topic.appended(records, bytes);
        appendedBytes += bytes;
    }

    /** Returns how many bytes were appended as the leader since the last call. */
    long takeAppendedBytes() {
        long taken = appendedBytes;
        appendedBytes = 0;
        return taken;
    }

    void receivedFromLeader(int bytes) {
        throttle.received(bytes);
        topic.receivedFromLeader(bytes);
    }

    /** Notes that counted records were not sent after all, so that their next read is not counted again. */
    void withheld(FetchReader reader, int bytes) {
        if (reader instanceof FetchReader.Consumer)
            topic.withheldFromConsumer(bytes);
        else if (reader instanceof FetchReader.Follower)
            withheldFromFollowersBytes += bytes;
    }

    void sent(FetchReader reader, int bytes) {
        switch (reader) {
            case FetchReader.Consumer _ -> topic.sentToConsumer(bytes);
            case FetchReader.Follower _ -> {
                int counted = (int) Math.min(withheldFromFollowersBytes, bytes);
                withheldFromFollowersBytes -= counted;
                throttle.sent(bytes - counted);
                topic.sentToFollower(bytes - counted);
            }
            case FetchReader.Repair _ -> {
                // Repairs are rare, and neither consumers nor replication.
            }
        }
    }
}
