package io.tidemark.controller.service;

import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallerConnection;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Like {@link Endpoint}, for a response that must omit fields in older versions, which could not be serialized with
 * them. Called on the controller's shard.
 *
 * @param <Q> the request, one of Kafka's
 * @param <R> the response that belongs to it
 */
@FunctionalInterface
public interface VersionedEndpoint<Q extends ApiMessage, R extends ApiMessage> {
    /**
     * Handles a request.
     *
     * @param version the version of the request and its response
     * @param callback to be called on the shard, once, now or later
     */
    void onRequest(CallerConnection connection, short version, Q request, Consumer<Outcome<R>> callback);
}
