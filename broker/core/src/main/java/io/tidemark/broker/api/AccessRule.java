package io.tidemark.broker.api;

import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Decides which part of a request its client may make, with Kafka's errors for the rest. Does not change the request
 * that it is given.
 *
 * @param <Q> the request
 * @param <R> the response
 */
@FunctionalInterface
public interface AccessRule<Q extends ApiMessage, R extends ApiMessage> {
    /** Decides about one request. */
    AccessDecision<Q, R> admit(ApiRequest<Q> request, ClientAccess access);

    /** Returns the rule of an API that every client may use. */
    static <Q extends ApiMessage, R extends ApiMessage> AccessRule<Q, R> unrestricted() {
        return (_, _) -> new AccessDecision.Granted<>();
    }
}
