package io.tidemark.controller.node;

import com.google.protobuf.Message;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.lifecycle.BrokerLifecycle;
import io.tidemark.controller.pull.MetadataPullService;
import io.tidemark.controller.service.ForwardService;
import java.util.function.Consumer;
import java.util.function.Function;

/** Dispatches calls by their type. Confined to the controller's shard. */
public record ControllerCallServer(Function<HelloRequest, HelloResponse> helloResponder,
        ForwardService forwards, MetadataPullService pulls, BrokerLifecycle lifecycle) implements CallServer {
    @Override
    public void onCall(CallerConnection connection, Message request, Consumer<Message> reply) {
        switch (request) {
            case HelloRequest hello -> reply.accept(helloResponder.apply(hello));
            case ForwardRequest forward -> onForward(connection, forward, reply);
            case PullRequest pull -> pulls.onPull(connection, pull, reply::accept);
            default -> throw new IllegalArgumentException("no call: " + request.getClass());
        }
    }

    /** Only a request that a broker forwards for a client has a client id. */
    private void onForward(CallerConnection connection, ForwardRequest request, Consumer<Message> reply) {
        if (request.getClientId().isEmpty())
            forwards.onForward(connection, request, reply::accept);
        else
            forwards.onForward(connection, request,
                    response -> pulls.whenPropagated(() -> reply.accept(response)));
    }

    @Override
    public void onClosed(CallerConnection connection) {
        pulls.onClosed(connection);
        lifecycle.onClosed(connection);
    }
}
