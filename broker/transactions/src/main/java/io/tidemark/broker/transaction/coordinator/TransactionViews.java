package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Builds the responses of DescribeTransactions and ListTransactions. */
public final class TransactionViews {
    private TransactionViews() {}

    /**
     * Selects transactions.
     *
     * @param states any if empty
     * @param producerIds any if empty
     * @param openForMs only transactions that have been open for longer; -1 for all
     */
    public record Filter(Set<TransactionState> states, Set<Long> producerIds, long openForMs) {
        boolean takes(StoredTransaction each, long nowMs) {
            return (states.isEmpty() || states.contains(each.state()))
                    && (producerIds.isEmpty() || producerIds.contains(each.producer().id()))
                    && (openForMs < 0 || (each.startMs() >= 0 && nowMs - each.startMs() > openForMs));
        }
    }

    static List<ListTransactionsResponseData.TransactionState> list(Filter filter, TransactionsState state,
            long nowMs) {
        List<ListTransactionsResponseData.TransactionState> found = new ArrayList<>();
        state.forEach((id, each) -> {
            if (filter.takes(each, nowMs))
                found.add(new ListTransactionsResponseData.TransactionState().setTransactionalId(id)
                        .setProducerId(each.producer().id()).setTransactionState(each.state().text()));
        });
        return found;
    }

    static DescribeTransactionsResponseData.TransactionState describe(String transactionalId,
            TransactionsState state) {
        StoredTransaction known = state.of(transactionalId);
        if (known == null)
            return refusal(transactionalId, Errors.TRANSACTIONAL_ID_NOT_FOUND);
        DescribeTransactionsResponseData.TransactionState described = new DescribeTransactionsResponseData.TransactionState()
                .setTransactionalId(transactionalId).setTransactionState(known.state().text())
                .setTransactionTimeoutMs(known.timeoutMs()).setTransactionStartTimeMs(known.startMs())
                .setProducerId(known.producer().id()).setProducerEpoch(known.producer().epoch());
        for (TopicPartition each : known.partitions()) {
            TopicData topic = described.topics().find(each.topic());
            if (topic == null) {
                topic = new TopicData().setTopic(each.topic());
                described.topics().add(topic);
            }
            topic.partitions().add(each.partition());
        }
        return described;
    }

    static DescribeTransactionsResponseData.TransactionState refusal(String transactionalId, Errors error) {
        return new DescribeTransactionsResponseData.TransactionState().setTransactionalId(transactionalId)
                .setErrorCode(error.code());
    }
}
