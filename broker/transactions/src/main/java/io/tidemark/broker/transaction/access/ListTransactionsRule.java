package io.tidemark.broker.transaction.access;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** ListTransactions: lists the transactional ids that the client may describe. */
final class ListTransactionsRule
        implements
            AccessRule<ListTransactionsRequestData, ListTransactionsResponseData> {
    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_TRANSACTIONS;
    }

    @Override
    public AccessDecision<ListTransactionsRequestData, ListTransactionsResponseData> admit(
            ApiRequest<ListTransactionsRequestData> request, ClientAccess client) {
        ClientAccess access = client.quietly();
        return new AccessDecision.Restricted<>(request.body(),
                response -> response.setTransactionStates(response.transactionStates().stream()
                        .filter(each -> access.may(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID,
                                each.transactionalId()))
                        .toList()));
    }
}
