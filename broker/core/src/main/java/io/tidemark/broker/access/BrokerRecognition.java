package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Probation;
import io.tidemark.broker.net.link.BrokerLink;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Marks the connections of other brokers, which do not wait for the memory of clients and stay open beyond the limits
 * on connections. A listener may be shared, so a broker is known by sending a broker's request with a broker's rights.
 *
 * @param hasBrokerRights {@link Authorization#isBroker}, so this stage must be passed to {@link Authorization#after}
 */
public record BrokerRecognition(Predicate<ApiRequest<?>> hasBrokerRights) implements RequestFilter {
    /** Brokers also send the requests of clients: to repair replicas, and for schemas, dead letters and groups' lag. */
    static <Q extends ApiMessage> boolean claimsToBeBroker(ApiHandler<Q, ?> api, ApiRequest<Q> request) {
        return api.isInterBroker(request) || BrokerLink.CLIENT_ID.equals(request.clientId());
    }

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return (request, responder) -> {
            ClientConnection connection = request.connection();
            if (!connection.isBroker() && claimsToBeBroker(api, request)) {
                if (hasBrokerRights.test(request))
                    connection.identity().markAsBroker();
                if (!Probation.settle(connection)) {
                    responder.respondNothing();
                    return;
                }
            }
            next.handle(request, responder);
        };
    }
}
