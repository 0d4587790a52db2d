package io.tidemark.broker.transaction.api;

import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** DescribeTransactions (key 65), version 0: the state of transactions by transactional id (KIP-664). */
public record DescribeTransactionsApi(TransactionCoordinators transactions)
        implements
            ApiHandler<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {
    private static final AccessRule<DescribeTransactionsRequestData, DescribeTransactionsResponseData> OF_IDS = new NamedResourcesRule<>(
            AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID,
            new Requested<>(DescribeTransactionsRequestData::transactionalIds, (String id) -> id),
            Answered.list(DescribeTransactionsResponseData::new,
                    DescribeTransactionsResponseData::transactionStates,
                    DescribeTransactionsResponseData::setTransactionStates),
            (id, error) -> new TransactionState().setTransactionalId(id).setErrorCode(error.code()));

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    /**
    * Needs Describe on the transactional ids. Leaves out topics that the client may not describe.
    */
    @Override
    public AccessRule<DescribeTransactionsRequestData, DescribeTransactionsResponseData> accessRule() {
        return (request, access) -> OF_IDS.admit(request, access).changing(request.body(),
                response -> visible(response, access.quietly()));
    }

    private static DescribeTransactionsResponseData visible(DescribeTransactionsResponseData response,
            ClientAccess access) {
        response.transactionStates().forEach(state -> state.topics()
                .removeIf(each -> !access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each.topic())));
        return response;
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
