package io.tidemark.controller.node;

import com.google.protobuf.Message;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.controller.lifecycle.BrokerLifecycle;
import io.tidemark.controller.pull.PullService;
import io.tidemark.controller.service.ForwardService;
import java.util.function.Consumer;

/** Dispatches calls by their type. Confined to the controller's shard. */
public final class ControllerCallServer implements CallServer {
    /** Handles hellos. */
    @FunctionalInterface
    public interface HelloResponder {
        /** Returns the response to a hello; called on the controller's shard. */
        HelloResponse respond(HelloRequest request);
    }

    private final HelloResponder helloResponder;
    private final ForwardService forwards;
    private final PullService pulls;
    private final BrokerLifecycle lifecycle;

    public ControllerCallServer(HelloResponder helloResponder, ForwardService forwards, PullService pulls,
            BrokerLifecycle lifecycle) {
        this.helloResponder = helloResponder;
        this.forwards = forwards;
        this.pulls = pulls;
        this.lifecycle = lifecycle;
    }

    @Override
    public void onCall(CallerConnection connection, Message request, Consumer<Message> reply) {
        switch (request) {
            case HelloRequest hello -> reply.accept(helloResponder.respond(hello));
            case ForwardRequest forward -> forwards.onForward(connection, forward, reply::accept);
            case PullRequest pull -> pulls.onPull(connection, pull, reply::accept);
            default -> throw new IllegalArgumentException("no call: " + request.getClass());
        }
    }

    @Override
    public void onClosed(CallerConnection connection) {
        pulls.onClosed(connection);
        lifecycle.onClosed(connection);
    }
}
