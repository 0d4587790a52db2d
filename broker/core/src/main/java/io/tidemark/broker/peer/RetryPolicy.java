package io.tidemark.broker.peer;

import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/**
 * When a request is sent again. Most failures pass within milliseconds, as when a transaction still ends, but a failover
 * takes seconds. So a pause is half the time that has passed since the first attempt, within the bounds.
 */
public record RetryPolicy(int minPauseMs, int maxPauseMs) {
    /** Returns whether the same request may succeed later. */
    public static boolean isRetriable(Errors error) {
        return error == Errors.CONCURRENT_TRANSACTIONS || error.exception() instanceof RetriableException;
    }

    public int pauseMs(long elapsedMs) {
        return Math.clamp(elapsedMs / 2, minPauseMs, maxPauseMs);
    }
}
