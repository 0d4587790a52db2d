package io.tidemark.broker.api;

import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Responds to requests: an {@link ApiHandler}, or a stage in front of one.
 *
 * @param <Q> the request
 * @param <R> the response
 */
@FunctionalInterface
public interface RequestHandler<Q extends ApiMessage, R extends ApiMessage> {
    /**
     * Handles a request. Called on the shard of its connection; must not block. If it throws, the error is logged and
     * the connection is closed.
     *
     * @param request its body's records and buffers remain valid until the response is given
     * @param responder must be called exactly once, now or later, on any thread
     */
    void handle(ApiRequest<Q> request, Responder<R> responder);
}
