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
import io.tidemark.replication.request.FoundEpochEnd;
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

/**
 * OffsetForLeaderEpoch (key 23), versions 2 to 4: the end offset of a leader epoch in the leader's log, by which a
 * consumer detects that records it has read were truncated (KIP-320). Only leaders serve it.
 */
public final class OffsetForLeaderEpochApi
        implements
            ApiHandler<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> {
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
        queries.run(replicas,
                (partition, requested, callback) -> callback.accept(
                        partition.findEpochEnd(requested.currentLeaderEpoch(), requested.leaderEpoch())),
                error -> new FoundEpochEnd(error, EpochEndOffset.UNDEFINED), OffsetForLeaderEpochApi::fill,
                () -> responder.respond(response));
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
