package io.tidemark.broker.transaction.access;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.NamedResourcesRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.access.NamedResourcesRule.Requested;
import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/**
 * DescribeTransactions: needs Describe on the transactional ids. Leaves out topics that the client may not describe.
 */
final class DescribeTransactionsRule
        implements
            AccessRule<DescribeTransactionsRequestData, DescribeTransactionsResponseData> {
    private final AccessRule<DescribeTransactionsRequestData, DescribeTransactionsResponseData> ids = new NamedResourcesRule<>(
            ApiKeys.DESCRIBE_TRANSACTIONS, AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID,
            new Requested<>(DescribeTransactionsRequestData::transactionalIds, (String id) -> id),
            Answered.list(DescribeTransactionsResponseData::new,
                    DescribeTransactionsResponseData::transactionStates,
                    DescribeTransactionsResponseData::setTransactionStates),
            (id, error) -> new TransactionState().setTransactionalId(id).setErrorCode(error.code()));

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public AccessDecision<DescribeTransactionsRequestData, DescribeTransactionsResponseData> admit(
            ApiRequest<DescribeTransactionsRequestData> request, ClientAccess access) {
        return ids.admit(request, access).changing(request.body(),
                response -> visible(response, access.quietly()));
    }

    private static DescribeTransactionsResponseData visible(DescribeTransactionsResponseData response,
            ClientAccess access) {
        response.transactionStates().forEach(state -> state.topics()
                .removeIf(each -> !access.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each.topic())));
        return response;
    }
}
