package io.tidemark.broker.api;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.SimulatedClient;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Passes requests of simulated clients and brokers directly to the product's handlers, without a network. */
public final class DirectRequests {
    private static final ClientConnection CONNECTION = SimulatedClient.connection();

    private final Map<Short, ApiHandler<?, ?>> handlers = new HashMap<>();

    public void add(ApiHandler<?, ?> handler) {
        handlers.put(handler.key().id, handler);
    }

    /** Handles a request on the shard that owns all connections. */
    public void serve(short version, ApiMessage request, Consumer<? super ApiMessage> answer) {
        ApiHandler<?, ?> handler = handlers.get(request.apiKey());
        if (handler == null)
            throw new AssertionError("no handler for " + request);
        handle(handler, version, request, answer);
    }

    @SuppressWarnings("unchecked")
    private static <Q extends ApiMessage, R extends ApiMessage> void handle(ApiHandler<Q, R> handler,
            short version, ApiMessage request, Consumer<? super ApiMessage> answer) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiVersion(version)
                .setClientId("simulated");
        handler.handle(new ApiRequest<>(CONNECTION, header, (Q) request), new Responder<>() {
            @Override
            public void respond(R response) {
                answer.accept(response);
            }

            @Override
            public void respondNothing() {
                throw new AssertionError("no answer to " + request);
            }

            @Override
            public void closeConnection() {
                throw new AssertionError("no answer to " + request);
            }
        });
    }
}
