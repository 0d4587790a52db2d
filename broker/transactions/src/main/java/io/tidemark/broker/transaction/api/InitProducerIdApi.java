package io.tidemark.broker.transaction.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * InitProducerId (key 22), versions 0 to 5. The coordinator of the transactional id serves producers that have one.
 * Any other producer gets a new id with epoch 0, even if its request contains its previous id (KIP-360): as in Kafka,
 * no broker keeps the epochs of such producers.
 *
 * <p>If no id is available in time, the client gets COORDINATOR_LOAD_IN_PROGRESS, and retries.
 */
public final class InitProducerIdApi
        implements
            ApiHandler<InitProducerIdRequestData, InitProducerIdResponseData> {
    private static final long NO_ID = -1;
    private static final short NO_EPOCH = -1;

    private final ProducerIdBlocks ids;
    private final TransactionCoordinators transactions;

    public InitProducerIdApi(ProducerIdBlocks ids, TransactionCoordinators transactions) {
        this.ids = ids;
        this.transactions = transactions;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.INIT_PRODUCER_ID;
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
