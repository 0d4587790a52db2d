package io.tidemark.broker.api;

import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * What an access rule decides about one request.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public sealed interface AccessDecision<Q extends ApiMessage, R extends ApiMessage> {
    /**
     * Returns this decision with a change of the handler's response, which is made before refused parts are added.
     *
     * @param request for the handler, unless the decision has another one
     */
    default AccessDecision<Q, R> changing(Q request, UnaryOperator<R> change) {
        return switch (this) {
            case Granted<Q, R> _ -> new Restricted<>(request, change);
            case Restricted<Q, R>(Q permitted, UnaryOperator<R> completion) ->
                new Restricted<>(permitted, response -> completion.apply(change.apply(response)));
            case Refused<Q, R> refused -> refused;
            case Unanswerable<Q, R> unanswerable -> unanswerable;
        };
    }

    /** The client may do everything that it requests. */
    record Granted<Q extends ApiMessage, R extends ApiMessage>() implements AccessDecision<Q, R> {}

    /** The client may do nothing of it: the handler does not get the request. */
    record Refused<Q extends ApiMessage, R extends ApiMessage>(R response) implements AccessDecision<Q, R> {}

    /**
     * The client may do a part of it, or may not see all of the response.
     *
     * @param permitted the request for the handler
     * @param completion adds the refused parts to the handler's response, in the request's order where clients rely on
     *     it, and removes what the client may not see
     */
    record Restricted<Q extends ApiMessage, R extends ApiMessage>(Q permitted, UnaryOperator<R> completion)
            implements
                AccessDecision<Q, R> {}

    /**
     * The client may do a part of it, but awaits no response: its connection is closed, so that it notices.
     *
     * @param permitted the request for the handler
     */
    record Unanswerable<Q extends ApiMessage, R extends ApiMessage>(
            Q permitted) implements AccessDecision<Q, R> {}
}
