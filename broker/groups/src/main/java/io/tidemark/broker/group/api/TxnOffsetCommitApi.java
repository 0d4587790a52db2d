package io.tidemark.broker.group.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.LibrdkafkaMetadataWorkaround;
import io.tidemark.broker.group.GroupCoordinators;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.transactional.TransactionVerification;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.resource.ResourceType;

/**
 * TxnOffsetCommit (key 28), versions 0 to 6: commits a group's offsets as part of a producer's transaction.
 * Partitions are treated as in {@link OffsetCommitApi}. Before version 5 the producer has already added the group to
 * the transaction by AddOffsetsToTxn; from version 5 on this request adds it (KIP-890). From version 6 on topics are
 * identified by id.
 */
public record TxnOffsetCommitApi(GroupCoordinators groups, MetadataCache images,
        TransactionVerification verification)
        implements
            ApiHandler<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> {
    private static final short FIRST_WITH_LOADING = 2;
    private static final short FIRST_WITH_MEMBER = 3;
    private static final short FIRST_WITH_ABORTABLE = 4;
    private static final short FIRST_THAT_ADDS = 5;
    private static final short FIRST_WITH_IDS = 6;

    @Override
    public ApiKeys key() {
        return ApiKeys.TXN_OFFSET_COMMIT;
    }

    @Override
    public AccessRule<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> accessRule() {
        TopicNames names = new TopicNames(images);
        return new RequiredRights<>(request -> List.of(
                new AccessRight(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, request.transactionalId()),
                GroupRights.read(request.groupId())),
                NamedResourcesRule.topics(AclOperation.READ,
                        new Requested<>(TxnOffsetCommitRequestData::topics,
                                (TxnOffsetCommitRequestTopic each) -> names.of(each.name(), each.topicId())),
                        Answered.list(TxnOffsetCommitResponseData::new, TxnOffsetCommitResponseData::topics,
                                TxnOffsetCommitResponseData::setTopics),
                        TxnOffsetCommitApi::refused));
    }

    @Override
    public void handle(ApiRequest<TxnOffsetCommitRequestData> request,
            Responder<TxnOffsetCommitResponseData> responder) {
        LibrdkafkaMetadataWorkaround.markTransactional(request.connection());
        short version = request.version();
        boolean byId = version >= FIRST_WITH_IDS;
        OffsetCommitResponseBuilder results = new OffsetCommitResponseBuilder(byId,
                error -> forVersion(error, version));
        OffsetCommitRequestData known = results.validate(toOffsetCommit(request.body()), images.get());
        if (known.topics().isEmpty())
            responder.respond(toTxnResponse(results.response()));
        else
            commit(request.body(), version, known,
                    coordinated -> responder.respond(toTxnResponse(results.complete(coordinated))));
    }

    private void commit(TxnOffsetCommitRequestData request, short version, OffsetCommitRequestData known,
            Consumer<OffsetCommitResponseData> callback) {
        TransactionalProducer producer = new TransactionalProducer(request.transactionalId(),
                request.producerId(), request.producerEpoch());
        TopicPartition partition = groups.partitionOf(known.groupId());
        Errors refused = known.groupId().isEmpty() ? Errors.INVALID_GROUP_ID
                : producer.id() < 0 || producer.epoch() < 0 ? Errors.INVALID_PRODUCER_ID_MAPPING
                        : Errors.NONE;
        if (refused != Errors.NONE || partition == null) {
            callback.accept(OffsetCommitRequest.getErrorResponse(known,
                    refused != Errors.NONE ? refused : Errors.NOT_COORDINATOR));
            return;
        }
        verification.addOrVerify(partition, producer, version >= FIRST_THAT_ADDS, error -> {
            if (error == Errors.NONE)
                // This runs on the coordinator's thread, so the offsets are written before the transaction can end.
                groups.<OffsetCommitResponseData>submit(known.groupId(),
                        (machine, step, to) -> machine.offsets().commits().commit(known, producer, to, step),
                        refusal -> OffsetCommitRequest.getErrorResponse(known, refusal),
                        callback);
            else
                callback.accept(OffsetCommitRequest.getErrorResponse(known, ofVerification(error, version)));
        });
    }

    /**
     * Replaces errors that older clients treat as fatal. After ILLEGAL_GENERATION they abort the transaction and
     * continue (KIP-1319); COORDINATOR_NOT_AVAILABLE they retry (KAFKA-9656).
     */
    private static Errors forVersion(Errors error, short version) {
        return switch (error) {
            case GROUP_ID_NOT_FOUND, STALE_MEMBER_EPOCH -> version >= FIRST_WITH_IDS ? error
                    : version >= FIRST_WITH_MEMBER ? Errors.ILLEGAL_GENERATION : Errors.INVALID_GROUP_ID;
            case TRANSACTION_ABORTABLE ->
                version < FIRST_WITH_ABORTABLE ? Errors.INVALID_COMMIT_OFFSET_SIZE : error;
            case COORDINATOR_LOAD_IN_PROGRESS ->
                version < FIRST_WITH_LOADING ? Errors.COORDINATOR_NOT_AVAILABLE : error;
            default -> error;
        };
    }

    /**
     * Translates an error of the {@link TransactionVerification} into one that the clients of this request support. If
     * the transaction's coordinator cannot be reached, they get an error that they retry after finding the group's
     * coordinator again.
     */
    private static Errors ofVerification(Errors error, short version) {
        return switch (error) {
            case NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_OR_PARTITION, KAFKA_STORAGE_ERROR ->
                Errors.NOT_COORDINATOR;
            case NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, NETWORK_EXCEPTION, REQUEST_TIMED_OUT,
                    NOT_ENOUGH_REPLICAS ->
                Errors.COORDINATOR_NOT_AVAILABLE;
            case CONCURRENT_TRANSACTIONS -> version < FIRST_THAT_ADDS ? Errors.COORDINATOR_NOT_AVAILABLE
                    : error;
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> version < FIRST_WITH_ABORTABLE ? Errors.INVALID_TXN_STATE : error;
            default -> error;
        };
    }

    // ---- conversion from and to OffsetCommit

    private static OffsetCommitRequestData toOffsetCommit(TxnOffsetCommitRequestData request) {
        OffsetCommitRequestData commit = new OffsetCommitRequestData().setGroupId(request.groupId())
                .setGenerationIdOrMemberEpoch(request.generationIdOrMemberEpoch())
                .setMemberId(request.memberId()).setGroupInstanceId(request.groupInstanceId());
        for (TxnOffsetCommitRequestTopic topic : request.topics()) {
            OffsetCommitRequestTopic copy = new OffsetCommitRequestTopic().setName(topic.name())
                    .setTopicId(topic.topicId());
            for (TxnOffsetCommitRequestPartition each : topic.partitions())
                copy.partitions()
                        .add(new OffsetCommitRequestPartition().setPartitionIndex(each.partitionIndex())
                                .setCommittedOffset(each.committedOffset())
                                .setCommittedLeaderEpoch(each.committedLeaderEpoch())
                                .setCommittedMetadata(each.committedMetadata()));
            commit.topics().add(copy);
        }
        return commit;
    }

    private static TxnOffsetCommitResponseData toTxnResponse(OffsetCommitResponseData response) {
        TxnOffsetCommitResponseData copy = new TxnOffsetCommitResponseData();
        for (OffsetCommitResponseTopic topic : response.topics())
            copy.topics().add(new TxnOffsetCommitResponseTopic().setName(topic.name())
                    .setTopicId(topic.topicId()).setPartitions(topic.partitions().stream()
                            .map(each -> new TxnOffsetCommitResponsePartition()
                                    .setPartitionIndex(each.partitionIndex()).setErrorCode(each.errorCode()))
                            .toList()));
        return copy;
    }

    private static TxnOffsetCommitResponseTopic refused(TxnOffsetCommitRequestTopic topic, Errors error) {
        return new TxnOffsetCommitResponseTopic().setName(topic.name()).setTopicId(topic.topicId())
                .setPartitions(topic.partitions().stream().map(each -> new TxnOffsetCommitResponsePartition()
                        .setPartitionIndex(each.partitionIndex()).setErrorCode(error.code())).toList());
    }
}
