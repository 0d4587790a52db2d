package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.RequiredRights;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * EndTxn (key 26), versions 0 to 5: commits or aborts a transaction. From version 5 on the response contains the
 * producer's next epoch (KIP-890).
 */
public record EndTxnApi(TransactionCoordinators transactions)
        implements
            ApiHandler<EndTxnRequestData, EndTxnResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.END_TXN;
    }

    @Override
    public AccessRule<EndTxnRequestData, EndTxnResponseData> accessRule() {
        return RequiredRights.one(request -> TransactionRights.write(request.transactionalId()));
    }

    @Override
    public void handle(ApiRequest<EndTxnRequestData> request, Responder<EndTxnResponseData> responder) {
        if (!TransactionCoordinators.isPossible(request.body().transactionalId())) {
            responder.respond(new EndTxnResponseData().setErrorCode(Errors.INVALID_REQUEST.code()));
            return;
        }
        transactions.end(request.body(), request.version(),
                response -> responder.respond(response.setErrorCode(TransactionErrors.forVersion(
                        Errors.forCode(response.errorCode()), ApiKeys.END_TXN, request.version()).code())));
    }
}
