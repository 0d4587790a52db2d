package io.tidemark.broker.rest.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * The requests of one user for the partitions of one topic. Safe on any thread.
 *
 * @param isCommitted whether the user reads only the records of committed transactions
 */
record PartitionRequests(Gateway gateway, TopicQuery topic, boolean isCommitted) {
    static final long EARLIEST = ListOffsetsRequest.EARLIEST_TIMESTAMP;
    static final long LATEST = ListOffsetsRequest.LATEST_TIMESTAMP;
    private static final short LIST_OFFSETS_VERSION = 7;

    static RestError outOfRange(String cause) {
        return new RestError(416, 416, cause + " Begin with offset=earliest or offset=latest.");
    }

    /** Returns the offsets of some partitions at {@link #EARLIEST} or {@link #LATEST}, by one request for each leader. */
    CompletableFuture<Map<Integer, Long>> resolve(TopicRoute route, List<Integer> partitions, long position) {
        CompletableFuture<Map<Integer, Long>> all = completedFuture(new HashMap<>());
        for (var led : partitions.stream().collect(Collectors.groupingBy(route::leader)).entrySet())
            all = all.thenCombine(gateway.call(topic.user(), led.getKey(), LIST_OFFSETS_VERSION,
                    listing(route, led.getValue(), position), ListOffsetsResponseData.class),
                    (offsets, response) -> {
                        for (ListOffsetsPartitionResponse each : response.topics().getFirst().partitions()) {
                            RestError.check(each.errorCode(), null);
                            offsets.put(each.partitionIndex(), each.offset());
                        }
                        return offsets;
                    });
        return all;
    }

    private ListOffsetsRequestData listing(TopicRoute route, List<Integer> partitions, long position) {
        return new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setIsolationLevel(isolationLevel().id())
                .setTopics(List.of(new ListOffsetsTopic().setName(route.name())
                        .setPartitions(partitions.stream()
                                .map(each -> new ListOffsetsPartition().setPartitionIndex(each)
                                        .setTimestamp(position))
                                .toList())));
    }

    private IsolationLevel isolationLevel() {
        return isCommitted ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
    }

    /** Fetches partitions that have the same leader once, without a session. */
    CompletableFuture<FetchedPartitions> fetch(TopicRoute route, SequencedMap<Integer, Long> offsets,
            int maxBytes, int maxWaitMs) {
        OneOffFetch fetch = OneOffFetch.asConsumer(maxBytes, isolationLevel()).waitingUpTo(maxWaitMs);
        offsets.forEach(
                (partition, offset) -> fetch.add(new TopicIdPartition(route.id(), partition, route.name()),
                        offset));
        return gateway
                .call(topic.user(), route.leader(offsets.firstEntry().getKey()), OneOffFetch.VERSION,
                        fetch.request(), FetchResponseData.class)
                .thenApply(response -> partitionsOf(response, fetch, offsets));
    }

    private static FetchedPartitions partitionsOf(FetchResponseData response, OneOffFetch fetch,
            SequencedMap<Integer, Long> offsets) {
        RestError.check(response.errorCode(), null);
        Map<Integer, PartitionData> found = new HashMap<>();
        RestError problem = null;
        for (PartitionData data : fetch.read(response).values()) {
            int partition = data.partitionIndex();
            if (data.errorCode() == Errors.NONE.code()) {
                found.put(partition, data);
                continue;
            }
            problem = data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                    ? outOfRange("The partition %d has no offset %d: it was deleted, or is beyond the end."
                            .formatted(partition, offsets.get(partition)))
                    : RestError.of(Errors.forCode(data.errorCode()), null);
            if (!problem.isTemporary())
                throw problem;
        }
        // A broker leaves out the partitions for a client above its quota.
        if (found.isEmpty())
            throw problem == null ? RestError.throttled(response.throttleTimeMs()) : problem;
        return new FetchedPartitions(offsets, found, problem);
    }

    /** Returns the offset up to which the user can read. */
    long endOffset(PartitionData data) {
        return isCommitted ? data.lastStableOffset() : data.highWatermark();
    }
}
