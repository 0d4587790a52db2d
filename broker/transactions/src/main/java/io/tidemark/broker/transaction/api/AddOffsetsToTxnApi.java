package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/**
 * AddOffsetsToTxn (key 25), versions 0 to 4: adds the partition of {@code __consumer_offsets} that a group's offsets
 * are kept in to a producer's transaction, before the producer commits offsets of that group.
 *
 * @param creator creates {@code __consumer_offsets} when it is missing, also where clients may not create topics
 */
public record AddOffsetsToTxnApi(TransactionCoordinators transactions, Supplier<ClusterImage> images,
        TopicCreator creator)
        implements
            ApiHandler<AddOffsetsToTxnRequestData, AddOffsetsToTxnResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.ADD_OFFSETS_TO_TXN;
    }

    @Override
    public AccessRule<AddOffsetsToTxnRequestData, AddOffsetsToTxnResponseData> accessRule() {
        return RequiredRights.only(request -> List.of(TransactionRights.write(request.transactionalId()),
                new AccessRight(AclOperation.READ, ResourceType.GROUP, request.groupId())));
    }

    @Override
    public void handle(ApiRequest<AddOffsetsToTxnRequestData> request,
            Responder<AddOffsetsToTxnResponseData> responder) {
        AddOffsetsToTxnRequestData body = request.body();
        TopicImage offsets = images.get().topics().topic(Topic.GROUP_METADATA_TOPIC_NAME);
        if (!TransactionCoordinators.isPossible(body.transactionalId())) {
            responder.respond(response(Errors.INVALID_REQUEST, request.version()));
            return;
        }
        if (offsets == null) {
            creator.createMissing(Topic.GROUP_METADATA_TOPIC_NAME, request);
            responder.respond(response(Errors.COORDINATOR_NOT_AVAILABLE, request.version()));
            return;
        }
        TopicPartition groupPartition = new TopicPartition(offsets.name(),
                TopicsImage.partitionOf(body.groupId(), offsets.partitions().size()));
        transactions.add(
                new TransactionalProducer(body.transactionalId(), body.producerId(), body.producerEpoch()),
                List.of(groupPartition), (short) 0,
                error -> responder.respond(response(error, request.version())));
    }

    private static AddOffsetsToTxnResponseData response(Errors error, short version) {
        return new AddOffsetsToTxnResponseData()
                .setErrorCode(
                        TransactionErrors.forVersion(error, ApiKeys.ADD_OFFSETS_TO_TXN, version).code());
    }
}
