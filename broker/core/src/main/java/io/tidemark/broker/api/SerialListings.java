package io.tidemark.broker.api;

import io.tidemark.broker.net.Responder;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.AsyncSemaphore;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Passes the {@linkplain ApiHandler#isListing listings} of one API to its handler one at a time. Each copies much of the
 * broker's state, and the heap has no room for many copies. At most one request of each connection waits. Safe on any
 * thread.
 */
final class SerialListings<Q extends ApiMessage, R extends ApiMessage> implements RequestHandler<Q, R> {
    private final ApiHandler<Q, R> api;
    private final AsyncSemaphore running = new AsyncSemaphore(1);

    SerialListings(ApiHandler<Q, R> api) {
        this.api = api;
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<R> responder) {
        if (!api.isListing(request)) {
            api.handle(request, responder);
            return;
        }
        Shard shard = request.connection().shard();
        Responder<R> releasing = new ReleasingResponder(shard, responder);
        Consumer<ApiRequest<Q>> resume = request.connection().hold(releasing,
                held -> api.handle(held, releasing));
        running.acquire(shard, () -> resume.accept(request));
    }

    /** Starts the next listing only after the connection's shard has taken the response. */
    private final class ReleasingResponder implements Responder<R> {
        private final Shard shard;
        private final Responder<R> responder;

        ReleasingResponder(Shard shard, Responder<R> responder) {
            this.shard = shard;
            this.responder = responder;
        }

        @Override
        public void respond(R response) {
            responder.respond(response);
            release();
        }

        @Override
        public void respondNothing() {
            responder.respondNothing();
            release();
        }

        @Override
        public void closeConnection() {
            responder.closeConnection();
            release();
        }

        private void release() {
            shard.dispatch(running::release, running::release);
        }
    }
}
