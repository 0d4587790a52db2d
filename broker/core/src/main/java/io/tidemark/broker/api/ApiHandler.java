package io.tidemark.broker.api;

import io.tidemark.broker.net.Responder;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Serves the requests of one API key of Kafka's protocol.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public interface ApiHandler<Q extends ApiMessage, R extends ApiMessage> {
    /** Returns the API key that this handler serves. */
    ApiKeys key();

    /** Returns the oldest version that is served; by default the oldest that kafka-clients supports. */
    default short oldestVersion() {
        return key().oldestVersion();
    }

    /** Returns the oldest version that ApiVersions announces; by default the oldest that is served. */
    default short oldestAnnouncedVersion() {
        return oldestVersion();
    }

    /** Returns the newest version that is served; by default the newest stable one that kafka-clients supports. */
    default short latestVersion() {
        return key().latestVersion(false);
    }

    /**
     * Handles a request. Called on the shard of its connection; must not block. If it throws, the error is logged and
     * the connection is closed.
     *
     * @param request its body's records and buffers remain valid until the response is given
     * @param responder must be called exactly once, now or later, on any thread
     */
    void handle(ApiRequest<Q> request, Responder<R> responder);
}
