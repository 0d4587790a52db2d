package io.tidemark.broker.coordinator;

import org.apache.kafka.common.protocol.Errors;

/**
 * Called once, in a step of its own, with the result of an append.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
@FunctionalInterface
public interface AppendCallback<S, R> {
    /**
     * Handles the result.
     *
     * @param error NONE once the records are committed: no failure can undo them. NOT_COORDINATOR,
     *             COORDINATOR_NOT_AVAILABLE: they are not in the log, or may be lost again. MESSAGE_TOO_LARGE: they are
     *             not in the log, and a retry cannot succeed. INVALID_PRODUCER_EPOCH: the same, since their transaction
     *             is over
     */
    void onCompletion(Errors error, CoordinatorStep<S, R> step);
}
