package io.tidemark.common.wire;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.RequestHeaderData;

/**
 * A fetch of a follower whose objects are used again for a later one. The connection that writes it, or has answered it,
 * recycles it; nobody may use it after that. Owned by the connection's shard.
 */
public final class PooledFetchRequest extends FetchRequestData {
    /** The fetches that a follower may have in flight, and one that arrives while the oldest is answered. */
    private static final int POOLED = 6;

    /** Remembers its list, since a filter may give it one that cannot be changed. */
    private static final class SpareTopic extends FetchTopic {
        private final List<FetchPartition> ownPartitions = partitions();

        /** Keeps the id, which the next use probably has too. */
        void reset() {
            ownPartitions.clear();
            setTopic("").setPartitions(ownPartitions).unknownTaggedFields().clear();
        }
    }

    private final MessagePool<PooledFetchRequest> pool;
    private final List<FetchTopic> ownTopics = topics();
    private final List<ForgottenTopic> ownForgotten = forgottenTopicsData();
    private final SpareElements<SpareTopic> spareTopics = new SpareElements<>(SpareTopic::new,
            SpareTopic::reset);
    private final SpareElements<FetchPartition> sparePartitions = new SpareElements<>(FetchPartition::new,
            PooledFetchRequest::reset);

    /** The header with which it was received. */
    private final RequestHeaderData header = new RequestHeaderData();

    private PooledFetchRequest(MessagePool<PooledFetchRequest> pool) {
        this.pool = pool;
    }

    public static MessagePool<PooledFetchRequest> newPool() {
        return new MessagePool<>(POOLED, MessagePool.MAX_ELEMENTS_OF_BROKERS, PooledFetchRequest::new);
    }

    RequestHeaderData header() {
        return header;
    }

    /** Appends a topic without partitions. The caller must set its id. */
    public FetchTopic addTopic() {
        SpareTopic topic = spareTopics.next();
        topics().add(topic);
        return topic;
    }

    /** Appends a partition with the default values to one of its topics. */
    public FetchPartition addPartition(FetchTopic topic) {
        FetchPartition partition = sparePartitions.next();
        topic.partitions().add(partition);
        return partition;
    }

    private static void reset(FetchPartition partition) {
        partition.setPartition(0).setCurrentLeaderEpoch(-1).setFetchOffset(0).setLastFetchedEpoch(-1)
                .setLogStartOffset(-1).setPartitionMaxBytes(0).setReplicaDirectoryId(Uuid.ZERO_UUID)
                .setHighWatermark(Long.MAX_VALUE).unknownTaggedFields().clear();
    }

    /** Restores the default values, and returns it to its pool. */
    public void recycle() {
        if (!spareTopics.reclaim(pool.maxElements()) || !sparePartitions.reclaim(pool.maxElements())
                || !ownForgotten.isEmpty())
            return;
        ownTopics.clear();
        unknownTaggedFields().clear();
        replicaState().setReplicaId(-1).setReplicaEpoch(-1).unknownTaggedFields().clear();
        setClusterId(null).setReplicaId(-1).setMaxWaitMs(0).setMinBytes(0).setMaxBytes(Integer.MAX_VALUE)
                .setIsolationLevel((byte) 0).setSessionId(0).setSessionEpoch(-1).setTopics(ownTopics)
                .setForgottenTopicsData(ownForgotten).setRackId("");
        pool.put(this);
    }
}
