package io.tidemark.broker.share.deadletter;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The result of appending a batch.
 *
 * @param error NONE once all replicas in sync have it; with NETWORK_EXCEPTION and some others, they may have it, too
 * @param message says more, or null
 */
record AppendResult(Errors error, @Nullable String message) {
    /** Returns whether the leader will never take the batch as it is. */
    boolean isRefused() {
        return switch (error) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_RECORD, INVALID_TIMESTAMP -> true;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return message == null ? error.toString() : error + ": " + message;
    }
}
