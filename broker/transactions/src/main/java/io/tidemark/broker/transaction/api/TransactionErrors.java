package io.tidemark.broker.transaction.api;

import io.tidemark.broker.coordinator.AppendErrors;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Translates errors of transactions for older clients. */
final class TransactionErrors {
    private TransactionErrors() {}

    /** Replaces an error that a version of a request does not support by its predecessor. */
    static Errors forVersion(Errors error, ApiKeys key, short version) {
        int firstWithFenced = key == ApiKeys.INIT_PRODUCER_ID ? 4 : 2;
        int firstWithAbortable = key == ApiKeys.INIT_PRODUCER_ID ? 5 : 4;
        return switch (error) {
            case PRODUCER_FENCED -> version < firstWithFenced ? Errors.INVALID_PRODUCER_EPOCH : error;
            case TRANSACTION_ABORTABLE -> version < firstWithAbortable ? Errors.INVALID_TXN_STATE : error;
            default -> AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR);
        };
    }
}
