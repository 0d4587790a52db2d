package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.common.access.AccessRight;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * InitProducerId (key 22), versions 0 to 5. The coordinator of the transactional id serves producers that have one.
 * Any other producer gets a new id with epoch 0, even if its request contains its previous id (KIP-360): as in Kafka,
 * no broker keeps the epochs of such producers.
 *
 * <p>If no id is available in time, the client gets COORDINATOR_LOAD_IN_PROGRESS, and retries.
 */
public record InitProducerIdApi(ProducerIdBlocks ids, TransactionCoordinators transactions)
        implements
            ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> {
    private static final long NO_ID = -1;
    private static final short NO_EPOCH = -1;

    @Override
    public ApiKeys key() {
        return ApiKeys.INIT_PRODUCER_ID;
    }

    /**
    * Needs Write on the transactional id, and TwoPhaseCommit for a transaction without a timeout
    * (KIP-939). A producer without such an id needs Write on any topic, or IdempotentWrite on the cluster (KIP-679).
    */
    @Override
    public AccessRule<InitProducerIdRequestData, InitProducerIdResponseData> accessRule() {
        return (request, access) -> {
            AccessRight missing = missing(request.body(), access);
            return missing == null ? new AccessDecision.Granted<>()
                    : RequiredRights.refusal(request, access, missing);
        };
    }

    private static @Nullable AccessRight missing(InitProducerIdRequestData body, ClientAccess access) {
        String id = body.transactionalId();
        if (id == null) {
            AccessRight idempotentWrite = AccessRight.onCluster(AclOperation.IDEMPOTENT_WRITE);
            return access.mayOnAny(AclOperation.WRITE, ResourceType.TOPIC) || access.has(idempotentWrite)
                    ? null
                    : idempotentWrite;
        }
        AccessRight write = TransactionRights.write(id);
        if (!access.has(write))
            return write;
        AccessRight twoPhaseCommit = new AccessRight(AclOperation.TWO_PHASE_COMMIT,
                ResourceType.TRANSACTIONAL_ID, id);
        return !body.enable2Pc() || access.has(twoPhaseCommit) ? null : twoPhaseCommit;
    }

    @Override
    public void handle(ApiRequest<InitProducerIdRequestData> request,
            Responder<InitProducerIdResponseData> responder) {
        Errors error = check(request.body());
        if (error != Errors.NONE)
            responder.respond(refusal(error));
        else if (request.body().transactionalId() != null)
            transactions.init(request.body(), response -> responder.respond(response
                    .setErrorCode(TransactionErrors.forVersion(Errors.forCode(response.errorCode()),
                            ApiKeys.INIT_PRODUCER_ID, request.version()).code())));
        else
            ids.next(id -> responder.respond(id == ProducerIdBlocks.NONE
                    ? refusal(Errors.COORDINATOR_LOAD_IN_PROGRESS)
                    : new InitProducerIdResponseData().setProducerId(id).setProducerEpoch((short) 0)));
    }

    /** Checks that a request has both an id and its epoch or neither, and that no value is below -1. */
    private static Errors check(InitProducerIdRequestData request) {
        boolean isNew = request.producerId() == NO_ID && request.producerEpoch() == NO_EPOCH;
        boolean isKnown = request.producerId() >= 0 && request.producerEpoch() >= 0;
        if (!isNew && !isKnown)
            return Errors.INVALID_REQUEST;
        String transactionalId = request.transactionalId();
        return transactionalId == null || TransactionCoordinators.isPossible(transactionalId) ? Errors.NONE
                : Errors.INVALID_REQUEST;
    }

    private static InitProducerIdResponseData refusal(Errors error) {
        return new InitProducerIdResponseData().setErrorCode(error.code())
                .setProducerId(NO_ID)
                .setProducerEpoch(NO_EPOCH);
    }
}
