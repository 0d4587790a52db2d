package io.tidemark.broker.peer;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Builds a Fetch without a session, and reads its response. Used by one thread at a time. */
public final class OneOffFetch {
    /** The version within the cluster: the first in which a request has a {@link ReplicaState}. */
    public static final short VERSION = 15;

    private static final int ANY_EPOCH = -1;

    private final FetchRequestData request = new FetchRequestData();
    private final Map<Uuid, FetchTopic> topics = new HashMap<>();

    private OneOffFetch(int maxBytes) {
        request.setMaxBytes(maxBytes);
    }

    /** Begins a fetch that needs Read on its topics. The first batch comes whole, even if it exceeds the limit. */
    public static OneOffFetch asConsumer(int maxBytes, IsolationLevel isolation) {
        OneOffFetch fetch = new OneOffFetch(maxBytes);
        fetch.request.setIsolationLevel(isolation.id());
        return fetch;
    }

    /** Begins a fetch that needs a broker's rights instead, and that followers answer too. */
    public static OneOffFetch asBroker(int maxBytes) {
        OneOffFetch fetch = new OneOffFetch(maxBytes);
        fetch.request.setReplicaState(new ReplicaState().setReplicaId(FetchRequest.DEBUGGING_CONSUMER_ID));
        return fetch;
    }

    /** Lets the broker hold the fetch while it has no records for it. */
    public OneOffFetch waitingUpTo(int maxWaitMs) {
        request.setMinBytes(1).setMaxWaitMs(maxWaitMs);
        return this;
    }

    /** Adds a partition, in whatever leader epoch it is. */
    public OneOffFetch add(TopicIdPartition partition, long offset) {
        return add(partition, offset, ANY_EPOCH, ANY_EPOCH);
    }

    /**
     * Adds a partition.
     *
     * @param leaderEpoch a leader in another epoch returns an error
     * @param lastFetchedEpoch that of the batch before the offset; a leader whose log differs returns where it diverges
     */
    public OneOffFetch add(TopicIdPartition partition, long offset, int leaderEpoch, int lastFetchedEpoch) {
        FetchTopic topic = topics.computeIfAbsent(partition.topicId(),
                id -> new FetchTopic().setTopicId(id).setTopic(partition.topic()));
        if (topic.partitions().isEmpty())
            request.topics().add(topic);
        topic.partitions()
                .add(new FetchPartition().setPartition(partition.partition()).setFetchOffset(offset)
                        .setCurrentLeaderEpoch(leaderEpoch).setLastFetchedEpoch(lastFetchedEpoch)
                        .setPartitionMaxBytes(request.maxBytes()));
        return this;
    }

    /** Adds the only partition of a fetch in a version before 13, which has the names of topics instead of their ids. */
    public OneOffFetch add(TopicPartition partition, long offset) {
        return add(new TopicIdPartition(Uuid.ZERO_UUID, partition), offset);
    }

    public FetchRequestData request() {
        return request;
    }

    /** Returns the results for the partitions of this fetch that a response has. */
    public Map<TopicIdPartition, PartitionData> read(ApiMessage response) {
        Map<TopicIdPartition, PartitionData> results = new LinkedHashMap<>();
        for (var answered : ((FetchResponseData) response).responses()) {
            FetchTopic asked = topics.get(answered.topicId());
            if (asked != null)
                answered.partitions().forEach(data -> results
                        .put(new TopicIdPartition(asked.topicId(), data.partitionIndex(), asked.topic()),
                                data));
        }
        return results;
    }

    /**
     * Returns the result of a fetch for one partition, with the error of the whole response if it has one. Returns null if
     * the partition is left out, as it is for a client above its quota.
     */
    public static @Nullable PartitionData onlyResult(ApiMessage response) {
        FetchResponseData body = (FetchResponseData) response;
        if (body.errorCode() != Errors.NONE.code())
            return new PartitionData().setErrorCode(body.errorCode());
        return body.responses().stream().flatMap(topic -> topic.partitions().stream()).findFirst()
                .orElse(null);
    }

    /** Copies records to the heap. Those of a response are a part of its frame, which is released soon after its callback. */
    public static MemoryRecords copyOf(@Nullable BaseRecords records) {
        return records instanceof MemoryRecords inFrame
                ? MemoryRecords.readableRecords(ByteBuffer.wrap(Utils.toArray(inFrame.buffer())))
                : MemoryRecords.EMPTY;
    }
}
