package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Decides which part of the requests of one API key a client may make, with Kafka's errors for the rest. A pure
 * function, which does not change the request that it is given.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public interface AccessRule<Q extends ApiMessage, R extends ApiMessage> {
    /** Returns the API key that the rule is for. */
    ApiKeys key();

    /** Decides about one request. */
    AccessDecision<Q, R> admit(ApiRequest<Q> request, ClientAccess access);
}
