package io.tidemark.broker.api.records;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.producer.ProducerState;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeProducersResponseData.PartitionResponse;
import org.apache.kafka.common.message.DescribeProducersResponseData.TopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeProducers (key 61), version 0: the active producers of a partition (KIP-664), from the producer state of
 * this broker's replica. Followers respond too, since an operator may query any broker. The partitions that do not
 * fit into a response get POLICY_VIOLATION.
 */
public final class DescribeProducersApi
        implements
            ApiHandler<DescribeProducersRequestData, DescribeProducersResponseData> {
    /** The most producers in one response, which has about 18 MB then. */
    private static final int MAX_PRODUCERS = 500_000;

    private final Supplier<ClusterImage> images;
    private final ReplicaHost replicas;

    public DescribeProducersApi(Supplier<ClusterImage> images, ReplicaHost replicas) {
        this.images = images;
        this.replicas = replicas;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_PRODUCERS;
    }

    @Override
    public AccessRule<DescribeProducersRequestData, DescribeProducersResponseData> accessRule() {
        return NamedResourcesRule.topics(AclOperation.READ,
                new Requested<>(DescribeProducersRequestData::topics, TopicRequest::name),
                Answered.list(DescribeProducersResponseData::new, DescribeProducersResponseData::topics,
                        DescribeProducersResponseData::setTopics),
                DescribeProducersApi::refused);
    }

    @Override
    public boolean isListing(ApiRequest<DescribeProducersRequestData> request) {
        return true;
    }

    @Override
    public void handle(ApiRequest<DescribeProducersRequestData> request,
            Responder<DescribeProducersResponseData> responder) {
        ClusterImage image = images.get();
        DescribeProducersResponseData response = new DescribeProducersResponseData();
        PartitionQueries<PartitionResponse, PartitionResponse> queries = new PartitionQueries<>();
        for (TopicRequest topic : request.body().topics()) {
            TopicResponse topicResponse = new TopicResponse().setName(topic.name());
            response.topics().add(topicResponse);
            for (int number : topic.partitionIndexes()) {
                PartitionResponse partitionResponse = new PartitionResponse().setPartitionIndex(number);
                topicResponse.partitions().add(partitionResponse);
                TopicIdPartition target = RequestedPartitions.find(image, topic.name(), number);
                if (target == null)
                    refuse(partitionResponse, topic.name(), image);
                else
                    queries.add(target, partitionResponse, partitionResponse);
            }
        }
        AtomicInteger room = new AtomicInteger(MAX_PRODUCERS);
        queries.<Errors>run(replicas,
                (partition, result, callback) -> callback.accept(describe(partition, result, room)),
                error -> error,
                (result, error) -> result.setErrorCode(error.code()), () -> responder.respond(response));
    }

    private static void refuse(PartitionResponse partitionResponse, String topic, ClusterImage image) {
        if (image.topics().topic(topic) != null) {
            partitionResponse.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
            return;
        }
        Errors error = Errors.UNKNOWN_TOPIC_OR_PARTITION;
        String why = "The topic does not exist on this broker.";
        try {
            Topic.validate(topic);
        } catch (InvalidTopicException invalid) {
            error = Errors.INVALID_TOPIC_EXCEPTION;
            why = String.valueOf(invalid.getMessage());
        }
        partitionResponse.setErrorCode(error.code()).setErrorMessage(why);
    }

    /** Called on the partition's shard. Its result is read after all partitions have completed. */
    private static Errors describe(Partition partition, PartitionResponse result, AtomicInteger room) {
        Errors error = partition.describeProducers(room,
                each -> result.activeProducers().add(toResponse(each)));
        if (error == Errors.POLICY_VIOLATION)
            result.setErrorMessage(
                    "One request may describe " + MAX_PRODUCERS + " producers. Ask for fewer partitions.");
        return error;
    }

    private static DescribeProducersResponseData.ProducerState toResponse(ProducerState state) {
        return new DescribeProducersResponseData.ProducerState().setProducerId(state.producerId())
                .setProducerEpoch(state.producerEpoch())
                .setLastSequence(state.lastSequence())
                .setLastTimestamp(state.lastTimestampMs())
                .setCoordinatorEpoch(state.coordinatorEpoch())
                .setCurrentTxnStartOffset(state.transactionFirstOffset());
    }

    private static TopicResponse refused(TopicRequest topic, Errors error) {
        return new TopicResponse().setName(topic.name()).setPartitions(topic.partitionIndexes().stream()
                .map(each -> new PartitionResponse().setPartitionIndex(each).setErrorCode(error.code())
                        .setErrorMessage(error.message()))
                .toList());
    }
}
