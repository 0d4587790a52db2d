package io.tidemark.controller.service;

import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallerConnection;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Handles one kind of request outside the queue of decisions: one that depends on the caller, needs more than a
 * decision, or must not wait for others. Called on the controller's shard.
 *
 * @param <Q> the request, one of Kafka's
 * @param <R> the response that belongs to it
 */
@FunctionalInterface
public interface Endpoint<Q extends ApiMessage, R extends ApiMessage> {
    /**
     * Handles a request.
     *
     * @param callback to be called on the shard, once, now or later
     */
    void onRequest(CallerConnection connection, Q request, Consumer<Outcome<R>> callback);
}
