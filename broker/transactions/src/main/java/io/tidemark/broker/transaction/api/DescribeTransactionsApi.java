package io.tidemark.broker.transaction.api;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DescribeTransactions (key 65), version 0: the state of transactions by transactional id (KIP-664). */
public final class DescribeTransactionsApi
        implements
            ApiHandler<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {
    private final TransactionCoordinators transactions;

    public DescribeTransactionsApi(TransactionCoordinators transactions) {
        this.transactions = transactions;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public void handle(ApiRequest<DescribeTransactionsRequestData> request,
            Responder<DescribeTransactionsResponseData> responder) {
        List<String> ids = List.copyOf(new LinkedHashSet<>(request.body().transactionalIds()));
        FanOut.run(ids, this::describe, states -> responder
                .respond(new DescribeTransactionsResponseData().setTransactionStates(states)));
    }

    private void describe(String id, Consumer<TransactionState> callback) {
        if (TransactionCoordinators.isPossible(id))
            transactions.describe(id, callback);
        else
            callback.accept(new TransactionState().setTransactionalId(id)
                    .setErrorCode(Errors.INVALID_REQUEST.code()));
    }
}
