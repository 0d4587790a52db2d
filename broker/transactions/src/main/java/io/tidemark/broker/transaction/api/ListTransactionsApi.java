package io.tidemark.broker.transaction.api;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinators;
import io.tidemark.broker.transaction.coordinator.TransactionViews;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.common.text.ClientPattern;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * ListTransactions (key 66), versions 0 to 2: the transactions that this broker coordinates. A pattern must match the
 * whole transactional id. A request that selects too many gets POLICY_VIOLATION, and needs a filter.
 */
public record ListTransactionsApi(TransactionCoordinators transactions)
        implements
            ApiHandler<ListTransactionsRequestData, ListTransactionsResponseData> {
    /** The most transactions in a response. A shard encodes it, and counts as stuck if that takes a second. */
    private static final int MAX_LISTED = 250_000;
    /** The size of a pattern times the length of all ids. It admits a usual pattern on millions of ids. */
    private static final long MAX_MATCH_WORK = 10_000_000_000L;

    @Override
    public ApiKeys key() {
        return ApiKeys.LIST_TRANSACTIONS;
    }

    /** Lists the transactional ids that the client may describe. */
    @Override
    public AccessRule<ListTransactionsRequestData, ListTransactionsResponseData> accessRule() {
        return (request, client) -> {
            ClientAccess access = client.quietly();
            return new AccessDecision.Restricted<>(request.body(),
                    response -> response.setTransactionStates(response.transactionStates().stream()
                            .filter(each -> access.may(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID,
                                    each.transactionalId()))
                            .toList()));
        };
    }

    @Override
    public boolean isListing(ApiRequest<ListTransactionsRequestData> request) {
        return true;
    }

    @Override
    public void handle(ApiRequest<ListTransactionsRequestData> request,
            Responder<ListTransactionsResponseData> responder) {
        ListTransactionsRequestData body = request.body();
        ListTransactionsResponseData response = new ListTransactionsResponseData();
        Set<TransactionState> states = states(body.stateFilters(), response.unknownStateFilters());
        if (states.isEmpty() && !body.stateFilters().isEmpty()) {
            responder.respond(response);
            return;
        }
        TransactionViews.Filter filter = new TransactionViews.Filter(states,
                new HashSet<>(body.producerIdFilters()), body.durationFilter());
        transactions.list(filter, (byShard, error) -> {
            byShard.forEach(response.transactionStates()::addAll);
            response.setErrorCode(error.code());
            ListTransactionsResponseData matching = matching(response, body.transactionalIdPattern());
            responder.respond(matching.transactionStates().size() <= MAX_LISTED ? matching
                    : new ListTransactionsResponseData().setErrorCode(Errors.POLICY_VIOLATION.code()));
        });
    }

    private static Set<TransactionState> states(List<String> names, List<String> unknown) {
        Set<TransactionState> states = EnumSet.noneOf(TransactionState.class);
        for (String name : names) {
            TransactionState state = TransactionState.named(name);
            if (state == null)
                unknown.add(name);
            else
                states.add(state);
        }
        return states;
    }

    static ListTransactionsResponseData matching(ListTransactionsResponseData all,
            @Nullable String expression) {
        if (expression == null || expression.isEmpty())
            return all;
        try {
            ClientPattern pattern = ClientPattern.compile(expression);
            long idChars = all.transactionStates().stream().mapToLong(each -> each.transactionalId().length())
                    .sum();
            if (idChars * pattern.size() > MAX_MATCH_WORK)
                return new ListTransactionsResponseData().setErrorCode(Errors.POLICY_VIOLATION.code());
            all.transactionStates().removeIf(each -> !pattern.matches(each.transactionalId()));
            return all;
        } catch (PatternSyntaxException e) {
            return new ListTransactionsResponseData().setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code());
        }
    }
}
