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

/** Builds the response to a Fetch of one version. Not thread-safe. */
final class FetchResponseBuilder {
    private static final short FIRST_WITH_LEADERS = 12;
    private static final short FIRST_WITH_STORAGE_ERROR = 6;
    private static final short FIRST_WITH_ENDPOINTS = 16;
    private static final long NO_OFFSET = -1;

    private final ClusterImage image;
    private final ApiRequest<FetchRequestData> request;
    private final boolean isForBroker;
    private final PooledFetchResponse response;

    /** Null until a partition names its leader. */
    private @Nullable LeaderHints hints;

    /** The topics of a consumer's response, once there is more than one. */
    private @Nullable Map<FetchKey, FetchableTopicResponse> topics;

    /** @param response an empty one, to be filled */
    FetchResponseBuilder(ClusterImage image, ApiRequest<FetchRequestData> request, PooledFetchResponse response) {
        this.image = image;
        this.request = request;
        this.response = response;
        int replica = FetchApi.replicaId(request);
        isForBroker = replica >= 0 || replica == FetchRequest.DEBUGGING_CONSUMER_ID;
    }

    /** A broker gets the partitions in the order of the answers. A consumer gets each topic once, as some clients need. */
    FetchResponseData build(int sessionId, List<SessionResult> answers) {
        response.setSessionId(sessionId);
        for (int i = 0; i < answers.size(); i++) {
            SessionResult each = answers.get(i);
            fill(response.addPartition(topicOf(each.key())), each.key(), each.partition(), each.exists());
        }
        if (hints == null)
            return response;
        for (LeaderHints.Endpoint each : hints.endpoints())
            response.nodeEndpoints().add(new FetchResponseData.NodeEndpoint().setNodeId(each.nodeId())
                    .setHost(each.address().getHost())
                    .setPort(each.address().getPort())
                    .setRack(each.rack().isEmpty() ? null : each.rack()));
        return response;
    }

    private FetchableTopicResponse topicOf(FetchKey key) {
        if (response.responses().isEmpty())
            return addTopic(key);
        FetchableTopicResponse last = response.responses().getLast();
        if (last.topicId().equals(key.topicId()) && last.topic().equals(key.topic()))
            return last;
        if (isForBroker)
            return addTopic(key);
        if (topics == null)
            topics = new HashMap<>(Map.of(new FetchKey(last.topicId(), last.topic(), 0), last));
        return topics.computeIfAbsent(new FetchKey(key.topicId(), key.topic(), 0), this::addTopic);
    }

    private FetchableTopicResponse addTopic(FetchKey key) {
        return response.addTopic().setTopic(key.topic()).setTopicId(key.topicId());
    }

    private void fill(PartitionData data, FetchKey key, FetchedPartition fetched, boolean exists) {
        LogRegion records = fetched.records();
        data.setPartitionIndex(key.partition())
                .setErrorCode(forVersion(fetched.error()).code())
                .setHighWatermark(fetched.highWatermark())
                .setLastStableOffset(fetched.lastStableOffset())
                .setLogStartOffset(
                        fetched.error() == Errors.NONE || isForBroker ? fetched.logStartOffset() : NO_OFFSET)
                .setAbortedTransactions(exists ? aborted(fetched) : List.of())
                .setPreferredReadReplica(fetched.preferredReadReplica())
                .setRecords(records == null ? MemoryRecords.EMPTY : new SegmentRegion(records));
        EpochEndOffset diverging = fetched.diverging();
        if (diverging != null)
            data.setDivergingEpoch(new FetchResponseData.EpochEndOffset().setEpoch(diverging.leaderEpoch())
                    .setEndOffset(diverging.endOffset()));
        if (fetched.error() == Errors.NOT_LEADER_OR_FOLLOWER
                || fetched.error() == Errors.FENCED_LEADER_EPOCH)
            addLeader(key, data);
    }

    private @Nullable List<FetchResponseData.AbortedTransaction> aborted(FetchedPartition fetched) {
        boolean isRequested = fetched.error() == Errors.NONE && !fetched.isRedirected() && !isForBroker
                && request.body().isolationLevel() == FetchApi.READ_COMMITTED;
        if (!isRequested)
            return null;
        List<FetchResponseData.AbortedTransaction> result = new ArrayList<>();
        for (AbortedTransaction each : fetched.aborted())
            result.add(new FetchResponseData.AbortedTransaction().setProducerId(each.producerId())
                    .setFirstOffset(each.firstOffset()));
        return result;
    }

    private void addLeader(FetchKey key, PartitionData data) {
        PartitionImage partition = request.version() < FIRST_WITH_LEADERS ? null : findPartition(key);
        if (partition == null)
            return;
        data.setCurrentLeader(new FetchResponseData.LeaderIdAndEpoch().setLeaderId(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch()));
        if (request.version() < FIRST_WITH_ENDPOINTS)
            return;
        if (hints == null)
            hints = new LeaderHints(new ClusterView(image, request.connection().listenerName()));
        hints.add(partition);
    }

    private @Nullable PartitionImage findPartition(FetchKey key) {
        TopicImage topic = key.topicId().equals(Uuid.ZERO_UUID) ? image.topics().topic(key.topic())
                : image.topics().topic(key.topicId());
        return topic == null || key.partition() < 0 || key.partition() >= topic.partitions().size() ? null
                : topic.partitions().get(key.partition());
    }

    /** Older clients do not support KAFKA_STORAGE_ERROR (KIP-112). */
    private Errors forVersion(Errors error) {
        return error == Errors.KAFKA_STORAGE_ERROR && request.version() < FIRST_WITH_STORAGE_ERROR
                ? Errors.NOT_LEADER_OR_FOLLOWER
                : error;
    }
}
