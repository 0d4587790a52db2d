package io.tidemark.broker.api.records;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.replication.checkpoint.EpochEndOffset;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FoundEpochEnd;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;

/**
 * OffsetForLeaderEpoch (key 23), versions 2 to 4: the end offset of a leader epoch in the leader's log, by which a
 * consumer detects that records it has read were truncated (KIP-320). Only leaders serve it.
 */
public final class OffsetForLeaderEpochApi
        implements
            ApiHandler<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> {
    /** A lookup that waits for the disk is repeated for about a second; after that the client repeats it. */
    private static final int MAX_LOOKUPS = 50;
    private static final int LOOKUP_PAUSE_MS = 20;

    private final AccessRule<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> ofConsumers = NamedResourcesRule
            .topics(AclOperation.DESCRIBE,
                    new Requested<>(OffsetForLeaderEpochRequestData::topics, OffsetForLeaderTopic::topic),
                    Answered.collection(OffsetForLeaderEpochResponseData::new,
                            OffsetForLeaderEpochResponseData::topics),
                    OffsetForLeaderEpochApi::refused);

    private final Supplier<ClusterImage> images;
    private final ReplicaHost replicas;

    public OffsetForLeaderEpochApi(Supplier<ClusterImage> images, ReplicaHost replicas) {
        this.images = images;
        this.replicas = replicas;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.OFFSET_FOR_LEADER_EPOCH;
    }

    /** Needs Describe on the topics, or ClusterAction, which brokers have. */
    @Override
    public AccessRule<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> accessRule() {
        return (request, access) -> access.quietly().mayOnCluster(AclOperation.CLUSTER_ACTION)
                ? new AccessDecision.Granted<>()
                : ofConsumers.admit(request, access);
    }

    @Override
    public boolean isInterBroker(ApiRequest<OffsetForLeaderEpochRequestData> request) {
        return request.body().replicaId() >= 0;
    }

    private static OffsetForLeaderTopicResult refused(OffsetForLeaderTopic topic, Errors error) {
        return new OffsetForLeaderTopicResult().setTopic(topic.topic()).setPartitions(topic.partitions()
                .stream()
                .map(each -> new OffsetForLeaderEpochResponseData.EpochEndOffset()
                        .setPartition(each.partition()).setErrorCode(error.code()))
                .toList());
    }

    @Override
    public void handle(ApiRequest<OffsetForLeaderEpochRequestData> request,
            Responder<OffsetForLeaderEpochResponseData> responder) {
        ClusterImage image = images.get();
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        PartitionQueries<OffsetForLeaderPartition, OffsetForLeaderEpochResponseData.EpochEndOffset> queries = new PartitionQueries<>();
        for (OffsetForLeaderTopic topic : request.body().topics()) {
            OffsetForLeaderTopicResult topicResult = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            response.topics().add(topicResult);
            for (OffsetForLeaderPartition each : topic.partitions()) {
                OffsetForLeaderEpochResponseData.EpochEndOffset result = unknown(each.partition());
                topicResult.partitions().add(result);
                TopicIdPartition target = RequestedPartitions.find(image, topic.topic(), each.partition());
                if (target != null)
                    queries.add(target, each, result);
            }
        }
        // Version 2 has no replica id, and reads as the debugging consumer's.
        boolean isConsumer = request.body().replicaId() == FetchRequest.CONSUMER_REPLICA_ID
                || request.body().replicaId() == FetchRequest.DEBUGGING_CONSUMER_ID;
        queries.<FoundEpochEnd>run(replicas,
                (partition, requested, callback) -> find(partition, requested, isConsumer, MAX_LOOKUPS,
                        callback),
                error -> new FoundEpochEnd(error, EpochEndOffset.UNDEFINED), OffsetForLeaderEpochApi::fill,
                () -> responder.respond(response));
    }

    private void find(Partition partition, OffsetForLeaderPartition query, boolean isConsumer,
            int lookupsLeft,
            Consumer<FoundEpochEnd> callback) {
        FoundEpochEnd found = isConsumer
                ? partition.findLatestEpochEnd(query.currentLeaderEpoch(), query.leaderEpoch())
                : partition.findEpochEnd(query.currentLeaderEpoch(), query.leaderEpoch());
        if (found.error() == Errors.OFFSET_NOT_AVAILABLE && lookupsLeft > 1)
            partition.shard().schedule(LOOKUP_PAUSE_MS,
                    () -> find(partition, query, isConsumer, lookupsLeft - 1, callback));
        else
            callback.accept(found);
    }

    private static OffsetForLeaderEpochResponseData.EpochEndOffset unknown(int partition) {
        return new OffsetForLeaderEpochResponseData.EpochEndOffset().setPartition(partition)
                .setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    private static void fill(OffsetForLeaderEpochResponseData.EpochEndOffset result, FoundEpochEnd found) {
        result.setErrorCode(found.error().code())
                .setLeaderEpoch(found.end().leaderEpoch())
                .setEndOffset(found.end().endOffset());
    }
}
