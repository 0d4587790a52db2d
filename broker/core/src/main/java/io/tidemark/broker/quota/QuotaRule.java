package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * How the requests of one API key count towards the quota of their own kind, in addition to that on request time.
 * Called on the connection's shard.
 *
 * @param <Q> the request
 * @param <R> the response
 */
interface QuotaRule<Q extends ApiMessage, R extends ApiMessage> {
    /**
     * Charges a request before it is handled.
     *
     * @return how long to delay the client, in milliseconds
     */
    default long onRequest(ApiRequest<Q> request, MeteredLimit limit) {
        return 0;
    }

    /**
     * Charges a response before it is sent; may remove a part of it.
     *
     * @return how long to delay the client, in milliseconds
     */
    default long onResponse(ApiRequest<Q> request, R response, MeteredLimit limit) {
        return 0;
    }
}
