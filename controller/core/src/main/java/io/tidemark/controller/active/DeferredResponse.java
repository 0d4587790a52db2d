package io.tidemark.controller.active;

import io.tidemark.common.task.Outcome;
import java.util.function.Consumer;

/**
 * A response that is decided and waits until all batches that it depends on are committed.
 *
 * @param callback the callback that gets it
 * @param response the response
 * @param responseBytes the bytes that it holds meanwhile
 * @param hasRecords whether the decision has records; if not, nothing is lost with it
 */
record DeferredResponse<R>(Consumer<Outcome<R>> callback, R response, int responseBytes, boolean hasRecords) {
    void complete() {
        callback.accept(new Outcome.Answered<>(response));
    }

    /** This node stopped being the active controller first. */
    void abandon() {
        callback.accept(hasRecords ? QuorumController.deposed() : QuorumController.notActive());
    }
}
