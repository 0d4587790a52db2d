package io.tidemark.broker.transaction.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionErrorsTest {
    /** The versions are those in Kafka's message definitions; for AddPartitionsToTxn, in Kafka's responses. */
    @ParameterizedTest
    @CsvSource({"INIT_PRODUCER_ID, 4, 5", "ADD_PARTITIONS_TO_TXN, 2, 4", "ADD_OFFSETS_TO_TXN, 2, 4",
        "END_TXN, 2, 4"})
    void noVersionGetsAnErrorThatItPredates(ApiKeys key, short firstWithFenced, short firstWithAbortable) {
        for (short version : key.allVersions()) {
            assertThat(TransactionErrors.forVersion(Errors.PRODUCER_FENCED, key, version))
                    .isEqualTo(version < firstWithFenced ? Errors.INVALID_PRODUCER_EPOCH
                            : Errors.PRODUCER_FENCED);
            assertThat(TransactionErrors.forVersion(Errors.TRANSACTION_ABORTABLE, key, version))
                    .isEqualTo(version < firstWithAbortable ? Errors.INVALID_TXN_STATE
                            : Errors.TRANSACTION_ABORTABLE);
            assertThat(TransactionErrors.forVersion(Errors.MESSAGE_TOO_LARGE, key, version))
                    .isEqualTo(Errors.UNKNOWN_SERVER_ERROR);
        }
    }
}
