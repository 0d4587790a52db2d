package io.tidemark.broker.peer;

import java.util.Set;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Whether and when a request is sent again. Most failures pass within milliseconds, as when a transaction still ends,
 * but a failover takes seconds. So a pause is half the time for which the request has been failing, within bounds that
 * depend on whether anybody waits for it. The caller decides only when to give up.
 */
public enum RetryPolicy {
    /** A client waits for the result. */
    AWAITED(1, 200),
    /** No client waits, and the failure may last until an operator acts. */
    BACKGROUND(50, 5_000);

    private static final Set<Errors> BEFORE_APPEND = Set.of(Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP,
            Errors.MESSAGE_TOO_LARGE, Errors.RECORD_LIST_TOO_LARGE, Errors.POLICY_VIOLATION,
            Errors.TOPIC_AUTHORIZATION_FAILED, Errors.NOT_ENOUGH_REPLICAS, Errors.UNKNOWN_TOPIC_ID,
            Errors.CONCURRENT_TRANSACTIONS, Errors.INVALID_TOPIC_EXCEPTION);

    private final int minPauseMs;
    private final int maxPauseMs;

    RetryPolicy(int minPauseMs, int maxPauseMs) {
        this.minPauseMs = minPauseMs;
        this.maxPauseMs = maxPauseMs;
    }

    /** Returns whether the same request may succeed later. */
    public static boolean isRetriable(Errors error) {
        return error.exception() instanceof RetriableException;
    }

    /**
     * Returns whether a leader returns this error only before it appends a batch, so that a retry stores no duplicate.
     */
    public static boolean isBeforeAppend(Errors error) {
        return BEFORE_APPEND.contains(error);
    }

    public int pauseMs(long failingMs) {
        return Math.clamp(failingMs / 2, minPauseMs, maxPauseMs);
    }

    public int maxPauseMs() {
        return maxPauseMs;
    }
}
