package io.tidemark.broker.rest.read;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.peer.OneOffFetch;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import java.util.List;
import java.util.concurrent.CompletableFuture;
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
 * The requests of one user for one partition. Safe on any thread.
 *
 * @param isCommitted whether the user reads only the records of committed transactions
 */
record PartitionRequests(Gateway gateway, TopicQuery topic, int partition, boolean isCommitted) {
    static final long EARLIEST = ListOffsetsRequest.EARLIEST_TIMESTAMP;
    static final long LATEST = ListOffsetsRequest.LATEST_TIMESTAMP;
    private static final short LIST_OFFSETS_VERSION = 7;

    /** Returns {@link #EARLIEST} or {@link #LATEST} as an offset, and any other offset as it is. */
    CompletableFuture<Long> resolve(long position) {
        if (position >= 0)
            return completedFuture(position);
        return gateway.retrying(topic, route -> gateway
                .call(topic.user(), route.leader(partition), LIST_OFFSETS_VERSION, listing(route, position),
                        ListOffsetsResponseData.class)
                .thenApply(response -> {
                    ListOffsetsPartitionResponse found = response.topics().getFirst()
                            .partitions().getFirst();
                    RestError.check(found.errorCode(), null);
                    return found.offset();
                }));
    }

    private ListOffsetsRequestData listing(TopicRoute route, long position) {
        return new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setIsolationLevel(isolationLevel().id())
                .setTopics(List.of(new ListOffsetsTopic().setName(route.name())
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(partition).setTimestamp(position)))));
    }

    private IsolationLevel isolationLevel() {
        return isCommitted ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED;
    }

    /** Fetches once, without a session. */
    CompletableFuture<PartitionData> fetch(TopicRoute route, long offset, int maxBytes,
            int maxWaitMs) {
        OneOffFetch fetch = OneOffFetch.asConsumer(maxBytes, isolationLevel()).waitingUpTo(maxWaitMs)
                .add(new TopicIdPartition(route.id(), partition, route.name()), offset);
        return gateway
                .call(topic.user(), route.leader(partition), OneOffFetch.VERSION, fetch.request(),
                        FetchResponseData.class)
                .thenApply(response -> partitionOf(response, offset));
    }

    private static PartitionData partitionOf(FetchResponseData response, long offset) {
        PartitionData data = OneOffFetch.onlyResult(response);
        if (data == null)
            throw RestError.throttled(response.throttleTimeMs());
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code())
            throw new RestError(416, 416, "The partition has no offset " + offset
                    + ": it was deleted, or is beyond the end. Begin with offset=earliest or offset=latest.");
        RestError.check(data.errorCode(), null);
        return data;
    }

    /** Returns the offset up to which the user can read. */
    long endOffset(PartitionData data) {
        return isCommitted ? data.lastStableOffset() : data.highWatermark();
    }
}
