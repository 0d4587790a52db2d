package io.tidemark.broker.follow;

import io.tidemark.common.wire.MessagePool;
import io.tidemark.common.wire.PooledFetchRequest;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The follower's side of a fetch session (KIP-227). It tracks the partitions that the leader knows, so that the next
 * request contains only changes. Owned by the shard.
 */
final class FollowerFetchSession {
    private final Set<PartitionKey> known = new HashSet<>();
    private final MessagePool<PooledFetchRequest> requests = PooledFetchRequest.newPool();

    /** The topics of the request that was begun last. */
    private final Map<Uuid, FetchRequestData.FetchTopic> topics = new HashMap<>();
    private int id = FetchMetadata.INVALID_SESSION_ID;
    private int nextEpoch = FetchMetadata.INITIAL_EPOCH;

    /** Whether the request that creates the session is unanswered. */
    private boolean isOpening;

    /** Returns whether the next request creates the session, and so must contain all partitions. */
    boolean isNew() {
        return nextEpoch == FetchMetadata.INITIAL_EPOCH;
    }

    /** Returns whether the session has no partitions. */
    boolean isEmpty() {
        return known.isEmpty();
    }

    /** Returns whether the leader has this partition in the session. */
    boolean contains(PartitionKey key) {
        return known.contains(key);
    }

    /** Returns the next request, with the session's id and epoch, for the changes to be added. */
    PooledFetchRequest begin() {
        PooledFetchRequest request = requests.take();
        request.setSessionId(id).setSessionEpoch(nextEpoch);
        topics.clear();
        isOpening = isNew();
        if (isOpening)
            known.clear();
        else
            nextEpoch = FetchMetadata.nextEpoch(nextEpoch);
        return request;
    }

    /** Adds the new position of a partition to the request that was begun last. */
    void add(PooledFetchRequest request, PartitionKey key, FetchPosition position, int maxBytes) {
        known.add(key);
        FetchRequestData.FetchTopic topic = topics.get(key.topicId());
        if (topic == null) {
            topic = request.addTopic().setTopicId(key.topicId());
            topics.put(key.topicId(), topic);
        }
        request.addPartition(topic).setPartition(key.partition())
                .setCurrentLeaderEpoch(position.leaderEpoch())
                .setFetchOffset(position.fetchOffset())
                .setLastFetchedEpoch(position.lastFetchedEpoch())
                .setLogStartOffset(position.logStartOffset())
                .setHighWatermark(position.unverifiedOffset())
                .setPartitionMaxBytes(position.hasRoom() ? maxBytes : FetchReader.Follower.NO_ROOM);
    }

    /** Has the request that was begun last remove partitions from the session. */
    void forget(FetchRequestData request, Collection<PartitionKey> gone) {
        if (gone.isEmpty())
            return;
        Map<Uuid, FetchRequestData.ForgottenTopic> forgotten = new HashMap<>();
        for (PartitionKey key : gone) {
            if (known.remove(key))
                forgotten.computeIfAbsent(key.topicId(),
                        each -> new FetchRequestData.ForgottenTopic().setTopicId(each))
                        .partitions().add(key.partition());
        }
        request.forgottenTopicsData().addAll(forgotten.values());
    }

    /**
     * Records a successful response. If it has no session id, the leader keeps no session, and each request must
     * contain all partitions.
     */
    void answered(int sessionId) {
        id = sessionId;
        if (sessionId == FetchMetadata.INVALID_SESSION_ID)
            nextEpoch = FetchMetadata.INITIAL_EPOCH;
        else if (isOpening)
            nextEpoch = FetchMetadata.nextEpoch(FetchMetadata.INITIAL_EPOCH);
        isOpening = false;
    }

    /** Ends the session. The next request creates a new one, which lets the leader drop this one. */
    void end() {
        isOpening = false;
        nextEpoch = FetchMetadata.INITIAL_EPOCH;
        known.clear();
    }

    @Override
    public String toString() {
        return id + ", epoch " + nextEpoch;
    }
}
