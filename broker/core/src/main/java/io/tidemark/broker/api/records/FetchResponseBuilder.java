package io.tidemark.broker.api.records;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClusterView;
import io.tidemark.broker.api.LeaderHints;
import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession.SessionResult;
import io.tidemark.broker.net.SegmentRegion;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.wire.PooledFetchResponse;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchedPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/** Builds the response to a Fetch of any version. Stateless. */
final class FetchResponseBuilder {
    private static final short FIRST_WITH_LEADERS = 12;
    private static final short FIRST_WITH_STORAGE_ERROR = 6;
    private static final short FIRST_WITH_ENDPOINTS = 16;
    private static final long NO_OFFSET = -1;

    private FetchResponseBuilder() {}

    /**
     * Fills an empty response. A broker gets the partitions in the order of the answers. A consumer gets each topic once,
     * as some clients need.
     */
    static void fill(PooledFetchResponse response, ApiRequest<FetchRequestData> request,
            List<SessionResult> answers, ClusterImage image) {
        Map<FetchKey, FetchableTopicResponse> topics = isOfBroker(request) || answers.size() < 2 ? null
                : new HashMap<>();
        LeaderHints hints = null;
        for (int i = 0; i < answers.size(); i++) {
            SessionResult each = answers.get(i);
            PartitionData data = response.addPartition(topicOf(each.key(), response, topics));
            fill(data, request, each);
            PartitionImage moved = namesLeader(request, each) ? findPartition(image, each.key()) : null;
            if (moved == null)
                continue;
            data.currentLeader().setLeaderId(moved.leader()).setLeaderEpoch(moved.leaderEpoch());
            if (hints == null)
                hints = new LeaderHints(new ClusterView(image, request.connection().listenerName()));
            hints.add(moved);
        }
        if (hints != null && request.version() >= FIRST_WITH_ENDPOINTS)
            addEndpoints(response, hints);
    }

    private static boolean isOfBroker(ApiRequest<FetchRequestData> request) {
        int replica = FetchApi.replicaId(request);
        return replica >= 0 || replica == FetchRequest.DEBUGGING_CONSUMER_ID;
    }

    /** @param topics those of the response so far; null if a topic may appear again */
    private static FetchableTopicResponse topicOf(FetchKey key, PooledFetchResponse response,
            @Nullable Map<FetchKey, FetchableTopicResponse> topics) {
        FetchableTopicResponse last = response.responses().isEmpty() ? null : response.responses().getLast();
        if (last != null && last.topicId().equals(key.topicId()) && last.topic().equals(key.topic()))
            return last;
        return topics == null ? addTopic(response, key)
                : topics.computeIfAbsent(new FetchKey(key.topicId(), key.topic(), 0),
                        _ -> addTopic(response, key));
    }

    private static FetchableTopicResponse addTopic(PooledFetchResponse response, FetchKey key) {
        return response.addTopic().setTopic(key.topic()).setTopicId(key.topicId());
    }

    private static void fill(PartitionData data, ApiRequest<FetchRequestData> request, SessionResult result) {
        FetchedPartition fetched = result.partition();
        LogRegion records = fetched.records();
        data.setPartitionIndex(result.key().partition())
                .setErrorCode(forVersion(fetched.error(), request.version()).code())
                .setHighWatermark(fetched.highWatermark())
                .setLastStableOffset(fetched.lastStableOffset())
                .setLogStartOffset(
                        fetched.error() == Errors.NONE || isOfBroker(request) ? fetched.logStartOffset()
                                : NO_OFFSET)
                .setAbortedTransactions(result.exists() ? aborted(request, fetched) : List.of())
                .setPreferredReadReplica(fetched.preferredReadReplica())
                .setRecords(records == null ? MemoryRecords.EMPTY : new SegmentRegion(records));
        EpochEndOffset diverging = fetched.diverging();
        if (diverging != null)
            data.divergingEpoch().setEpoch(diverging.leaderEpoch()).setEndOffset(diverging.endOffset());
    }

    private static @Nullable List<FetchResponseData.AbortedTransaction> aborted(
            ApiRequest<FetchRequestData> request, FetchedPartition fetched) {
        boolean isRequested = fetched.error() == Errors.NONE && !fetched.isRedirected()
                && !isOfBroker(request)
                && request.body().isolationLevel() == FetchApi.READ_COMMITTED;
        if (!isRequested)
            return null;
        List<FetchResponseData.AbortedTransaction> result = new ArrayList<>();
        for (AbortedTransaction each : fetched.aborted())
            result.add(new FetchResponseData.AbortedTransaction().setProducerId(each.producerId())
                    .setFirstOffset(each.firstOffset()));
        return result;
    }

    private static boolean namesLeader(ApiRequest<FetchRequestData> request, SessionResult result) {
        Errors error = result.partition().error();
        return request.version() >= FIRST_WITH_LEADERS
                && (error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH);
    }

    private static void addEndpoints(FetchResponseData response, LeaderHints hints) {
        for (LeaderHints.Endpoint each : hints.endpoints())
            response.nodeEndpoints().add(new FetchResponseData.NodeEndpoint().setNodeId(each.nodeId())
                    .setHost(each.address().getHost())
                    .setPort(each.address().getPort())
                    .setRack(each.rack().isEmpty() ? null : each.rack()));
    }

    private static @Nullable PartitionImage findPartition(ClusterImage image, FetchKey key) {
        TopicImage topic = key.topicId().equals(Uuid.ZERO_UUID) ? image.topics().topic(key.topic())
                : image.topics().topic(key.topicId());
        return topic == null || key.partition() < 0 || key.partition() >= topic.partitions().size() ? null
                : topic.partitions().get(key.partition());
    }

    /** Older clients do not support KAFKA_STORAGE_ERROR (KIP-112). */
    private static Errors forVersion(Errors error, short version) {
        return error == Errors.KAFKA_STORAGE_ERROR && version < FIRST_WITH_STORAGE_ERROR
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : error;
    }
}
