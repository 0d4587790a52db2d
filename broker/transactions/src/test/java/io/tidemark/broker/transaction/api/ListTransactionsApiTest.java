package io.tidemark.broker.transaction.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ListTransactionsApiTest {
    private static ListTransactionsResponseData longIds() {
        ListTransactionsResponseData all = new ListTransactionsResponseData();
        for (int i = 0; i < 10; i++)
            all.transactionStates().add(new ListTransactionsResponseData.TransactionState()
                    .setTransactionalId(i + "a".repeat(30_000)));
        return all;
    }

    @Test
    void aLargePatternIsRefusedWhereMatchingAllIdsCouldTakeTooLong() {
        assertThat(ListTransactionsApi.matching(longIds(), "7a+").transactionStates()).hasSize(1);
        assertThat(ListTransactionsApi.matching(longIds(), "a{1000}".repeat(100)).errorCode())
                .isEqualTo(Errors.POLICY_VIOLATION.code());
    }
}
