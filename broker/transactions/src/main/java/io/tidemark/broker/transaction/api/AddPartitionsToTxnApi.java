package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * AddPartitionsToTxn (key 24), versions 0 to 5: adds partitions to a transaction. Producers send versions up to 3.
 * From version 4 on the leaders of the partitions send it, for several transactions at once, to add partitions or to
 * verify that the transaction contains them (KIP-890).
 */
public record AddPartitionsToTxnApi(TransactionCoordinators transactions, Supplier<ClusterImage> images)
        implements
            ApiHandler<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> {
    /** The first version that brokers send, and clients do not (KIP-890). */
    private static final short FIRST_OF_BROKERS = 4;

    @Override
    public ApiKeys key() {
        return ApiKeys.ADD_PARTITIONS_TO_TXN;
    }

    @Override
    public AccessRule<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> accessRule() {
        return this::admit;
    }

    @Override
    public boolean isInterBroker(ApiRequest<AddPartitionsToTxnRequestData> request) {
        return request.version() >= FIRST_OF_BROKERS;
    }

    @Override
    public void handle(ApiRequest<AddPartitionsToTxnRequestData> request,
            Responder<AddPartitionsToTxnResponseData> responder) {
        if (request.version() < FIRST_OF_BROKERS)
            handleOne(request.body(), request.version(), responder);
        else
            handleAll(request.body(), request.version(), responder);
    }

    private void handleOne(AddPartitionsToTxnRequestData body, short version,
            Responder<AddPartitionsToTxnResponseData> responder) {
        AddPartitionsToTxnTransaction only = new AddPartitionsToTxnTransaction()
                .setTransactionalId(body.v3AndBelowTransactionalId())
                .setProducerId(body.v3AndBelowProducerId())
                .setProducerEpoch(body.v3AndBelowProducerEpoch()).setTopics(body.v3AndBelowTopics());
        process(only, version, errors -> responder.respond(new AddPartitionsToTxnResponseData()
                .setResultsByTopicV3AndBelow(results(only, errors, version))));
    }

    private void handleAll(AddPartitionsToTxnRequestData body, short version,
            Responder<AddPartitionsToTxnResponseData> responder) {
        FanOut.<AddPartitionsToTxnTransaction, AddPartitionsToTxnResult>run(body.transactions(),
                (each, callback) -> process(each, version, errors -> callback.accept(
                        new AddPartitionsToTxnResult().setTransactionalId(each.transactionalId())
                                .setTopicResults(results(each, errors, version)))),
                results -> {
                    AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
                    results.forEach(response.resultsByTransaction()::add);
                    responder.respond(response);
                });
    }

    /** @param callback is called with the error of each partition, in the order of the request */
    private void process(AddPartitionsToTxnTransaction transaction, short version,
            Consumer<List<Errors>> callback) {
        List<TopicPartition> partitions = partitions(transaction);
        if (!TransactionCoordinators.isPossible(transaction.transactionalId())) {
            callback.accept(partitions.stream().map(_ -> Errors.INVALID_REQUEST).toList());
            return;
        }
        ClusterImage image = images.get();
        if (partitions.stream().anyMatch(each -> checkWritable(image, each, version) != Errors.NONE)) {
            callback.accept(partitions.stream().map(each -> checkWritable(image, each, version))
                    .map(each -> each == Errors.NONE ? Errors.OPERATION_NOT_ATTEMPTED : each).toList());
            return;
        }
        TransactionalProducer producer = new TransactionalProducer(transaction.transactionalId(),
                transaction.producerId(), transaction.producerEpoch());
        if (transaction.verifyOnly())
            transactions.verify(producer, partitions, callback);
        else
            transactions.add(producer, partitions,
                    version < FIRST_OF_BROKERS ? 0
                            : TransactionEnd.FIRST_WITH_NEW_EPOCH,
                    error -> callback.accept(partitions.stream().map(_ -> error).toList()));
    }

    /** A mirror's copy gets no markers. A leader that asks for one has applied its promotion earlier, and retries. */
    private static Errors checkWritable(ClusterImage image, TopicPartition partition, short version) {
        TopicIdPartition found = RequestedPartitions.find(image, partition.topic(), partition.partition());
        if (found != null && !image.mirrors().isReadOnly(found.topicId()))
            return Errors.NONE;
        return found != null && version < FIRST_OF_BROKERS ? Errors.POLICY_VIOLATION
                : Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private static List<TopicPartition> partitions(AddPartitionsToTxnTransaction transaction) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (AddPartitionsToTxnTopic topic : transaction.topics())
            topic.partitions().forEach(each -> partitions.add(new TopicPartition(topic.name(), each)));
        return partitions;
    }

    private static AddPartitionsToTxnTopicResultCollection results(AddPartitionsToTxnTransaction transaction,
            List<Errors> errors, short version) {
        AddPartitionsToTxnTopicResultCollection results = new AddPartitionsToTxnTopicResultCollection();
        int next = 0;
        for (AddPartitionsToTxnTopic topic : transaction.topics()) {
            AddPartitionsToTxnTopicResult topicResult = new AddPartitionsToTxnTopicResult()
                    .setName(topic.name());
            for (int partition : topic.partitions())
                topicResult.resultsByPartition()
                        .add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(partition)
                                .setPartitionErrorCode(TransactionErrors
                                        .forVersion(errors.get(next++), ApiKeys.ADD_PARTITIONS_TO_TXN,
                                                version)
                                        .code()));
            results.add(topicResult);
        }
        return results;
    }

    // ---- access

    /**
     * Producers (before version 4) need Write on the transactional id and on the topics, and may not add internal
     * topics; if one partition is refused, none is added. Brokers need ClusterAction.
     */
    private AccessDecision<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> admit(
            ApiRequest<AddPartitionsToTxnRequestData> request, ClientAccess access) {
        boolean isBroker = request.version() >= FIRST_OF_BROKERS;
        AccessRight needed = isBroker ? AccessRight.onCluster(AclOperation.CLUSTER_ACTION)
                : TransactionRights.write(request.body().v3AndBelowTransactionalId());
        if (!access.has(needed))
            return RequiredRights.refusal(request, access, needed);
        return isBroker ? new AccessDecision.Granted<>() : admitTopics(request.body(), access);
    }

    private AccessDecision<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> admitTopics(
            AddPartitionsToTxnRequestData body, ClientAccess access) {
        Set<String> refused = new HashSet<>();
        for (AddPartitionsToTxnTopic each : body.v3AndBelowTopics()) {
            if (TopicNameChecks.isInternal(each.name())
                    || !access.may(AclOperation.WRITE, ResourceType.TOPIC, each.name()))
                refused.add(each.name());
        }
        if (refused.isEmpty())
            return new AccessDecision.Granted<>();
        ClusterImage image = images.get();
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        for (AddPartitionsToTxnTopic topic : body.v3AndBelowTopics()) {
            AddPartitionsToTxnTopicResult result = new AddPartitionsToTxnTopicResult().setName(topic.name());
            for (int partition : topic.partitions()) {
                boolean exists = RequestedPartitions.find(image, topic.name(), partition) != null;
                Errors error = refused.contains(topic.name()) ? Errors.TOPIC_AUTHORIZATION_FAILED
                        : exists ? Errors.OPERATION_NOT_ATTEMPTED : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                result.resultsByPartition()
                        .add(new AddPartitionsToTxnPartitionResult().setPartitionIndex(partition)
                                .setPartitionErrorCode(error.code()));
            }
            response.resultsByTopicV3AndBelow().add(result);
        }
        return new AccessDecision.Refused<>(response);
    }
}
