package io.tidemark.broker.api;

import io.tidemark.broker.net.Responder;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiMessage;

/** Counts the requests that their handlers have not completed, and that therefore take memory. */
public final class OpenRequests implements RequestFilter {
    private final AtomicInteger open = new AtomicInteger();

    private record CountingResponder<R extends ApiMessage>(Responder<R> responder, AtomicInteger open)
            implements
                Responder<R> {
        @Override
        public void respond(R response) {
            responder.respond(response);
            open.decrementAndGet();
        }

        @Override
        public void respondNothing() {
            responder.respondNothing();
            open.decrementAndGet();
        }

        @Override
        public void closeConnection() {
            responder.closeConnection();
            open.decrementAndGet();
        }

        @Override
        public void releaseFrame() {
            responder.releaseFrame();
        }
    }

    public int count() {
        return open.get();
    }

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next) {
        return (request, responder) -> {
            open.incrementAndGet();
            next.handle(request, new CountingResponder<>(responder, open));
        };
    }
}
