package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.transaction.TransactionKeys;
import io.tidemark.common.config.NodeConfig;

/**
 * The settings of a transaction coordinator; see {@link TransactionKeys}.
 *
 * @param maxTimeoutMs the longest transaction timeout that a producer may request
 * @param timeoutCheckMs the interval of the search for timed-out transactions
 * @param idExpirationMs how long an unused transactional id is kept
 * @param idExpirationCheckMs the interval of the search for expired ids
 */
record TransactionSettings(int maxTimeoutMs, int timeoutCheckMs, int idExpirationMs,
        int idExpirationCheckMs) {
    static TransactionSettings of(NodeConfig config) {
        return new TransactionSettings(config.get(TransactionKeys.TRANSACTION_MAX_TIMEOUT_MS),
                config.get(TransactionKeys.TRANSACTION_ABORT_TIMED_OUT_TRANSACTION_CLEANUP_INTERVAL_MS),
                config.get(TransactionKeys.TRANSACTIONAL_ID_EXPIRATION_MS),
                config.get(TransactionKeys.TRANSACTION_REMOVE_EXPIRED_TRANSACTION_CLEANUP_INTERVAL_MS));
    }
}
