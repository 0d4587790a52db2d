package io.tidemark.common.wire;

import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A response to a fetch whose objects are used again for a later one. The connection that has written it, or has passed it
 * to its receiver, recycles it; nobody may use it after that. Owned by the connection's shard.
 */
public final class PooledFetchResponse extends FetchResponseData {
    /** A connection writes or applies one response before it begins the next, unless that waits for an earlier request. */
    private static final int POOLED = 1;

    /** Remembers its list, since a filter may give it one that cannot be changed. */
    private static final class SpareTopic extends FetchableTopicResponse {
        private final List<PartitionData> ownPartitions = partitions();

        /** Keeps the id, which the next use probably has too. */
        void reset() {
            ownPartitions.clear();
            setTopic("").setPartitions(ownPartitions).unknownTaggedFields().clear();
        }
    }

    private final MessagePool<PooledFetchResponse> pool;
    private final List<FetchableTopicResponse> ownTopics = responses();
    private final SpareElements<SpareTopic> spareTopics = new SpareElements<>(SpareTopic::new,
            SpareTopic::reset);
    private final SpareElements<PartitionData> sparePartitions = new SpareElements<>(PartitionData::new,
            PooledFetchResponse::reset);

    private PooledFetchResponse(MessagePool<PooledFetchResponse> pool) {
        this.pool = pool;
    }

    /** Returns a pool that keeps no response with more than this many topics or partitions. */
    public static MessagePool<PooledFetchResponse> newPool(int maxElements) {
        return new MessagePool<>(POOLED, maxElements, PooledFetchResponse::new);
    }

    /** Appends a topic without a name and without partitions. The caller must set its id. */
    public FetchableTopicResponse addTopic() {
        SpareTopic topic = spareTopics.next();
        responses().add(topic);
        return topic;
    }

    /** Appends a partition to one of its topics. The caller must set its records and aborted transactions. */
    public PartitionData addPartition(FetchableTopicResponse topic) {
        PartitionData partition = sparePartitions.next();
        topic.partitions().add(partition);
        return partition;
    }

    private static void reset(PartitionData partition) {
        partition.setPartitionIndex(0).setErrorCode((short) 0).setHighWatermark(0).setLastStableOffset(-1)
                .setLogStartOffset(-1).setAbortedTransactions(List.of()).setPreferredReadReplica(-1)
                .setRecords(MemoryRecords.EMPTY).unknownTaggedFields().clear();
        partition.divergingEpoch().setEpoch(-1).setEndOffset(-1).unknownTaggedFields().clear();
        partition.currentLeader().setLeaderId(-1).setLeaderEpoch(-1).unknownTaggedFields().clear();
        partition.snapshotId().setEpoch(-1).setEndOffset(-1).unknownTaggedFields().clear();
    }

    /** Restores the default values, and returns it to its pool. It does not release the records. */
    public void recycle() {
        if (!spareTopics.reclaim(pool.maxElements()) || !sparePartitions.reclaim(pool.maxElements())
                || !nodeEndpoints().isEmpty())
            return;
        ownTopics.clear();
        unknownTaggedFields().clear();
        setThrottleTimeMs(0).setErrorCode((short) 0).setSessionId(0).setResponses(ownTopics);
        pool.put(this);
    }
}
