package io.tidemark.broker.api;

import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Serves one API key of Kafka's protocol, and declares all that the broker needs to know about it. A handler that keeps
 * state for each connection also implements {@link ConnectionObserver}.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public interface ApiHandler<Q extends ApiMessage, R extends ApiMessage> extends RequestHandler<Q, R> {
    /** Returns the API key that this handler serves. */
    ApiKeys key();

    /** Returns the rule that admits requests to this handler. Called once, and only on a node with an authorizer. */
    AccessRule<Q, ? extends R> accessRule();

    /** Returns how requests appear in the audit log. An API that changes the cluster needs such a rule. */
    default Optional<AuditRule<Q>> auditRule() {
        return Optional.empty();
    }

    /** Returns whether a request is of the kind that brokers send. From a broker, it is exempt from quotas. */
    default boolean isInterBroker(ApiRequest<Q> request) {
        return false;
    }

    /** Returns whether the response can have all of the broker's state of some kind. Such requests take turns. */
    default boolean isListing(ApiRequest<Q> request) {
        return false;
    }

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
}
