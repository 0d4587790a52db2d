package io.tidemark.broker.access;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.RequestHandler;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Marks the connections of other brokers, which do not wait for the memory of clients. A listener may be shared, so a
 * broker is known by sending a broker's request with a broker's rights.
 */
public record BrokerRecognition(Authorization authorization) implements RequestFilter {
    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return (request, responder) -> {
            if (!request.connection().isBroker() && api.isInterBroker(request)
                    && authorization.isBroker(request))
                request.connection().markAsBroker();
            next.handle(request, responder);
        };
    }
}
