package io.tidemark.controller.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.controller.call.CallOutcomes;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.call.ForwardResponse;
import io.tidemark.controller.rpc.RaftRpcServer;
import io.tidemark.controller.rpc.ToolServer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a controller offers to the server of Kafka's tools on its port. Safe on any thread. */
public final class ToolGateway {
    /** The most requests of tools that the controller has in progress, so that its queue keeps room for brokers. */
    private static final int MAX_IN_FLIGHT = 256;

    /** Only the sessions and pulls of brokers depend on their connection. */
    private static final CallerConnection TOOL = new CallerConnection() {
        @Override
        public String remote() {
            return "a tool";
        }

        @Override
        public void close() {}
    };

    private final Shard shard;
    private final RaftRpcServer port;
    private final CallServer calls;
    private final CommittedFanOut committed;
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile boolean wasActive;

    ToolGateway(Shard shard, RaftRpcServer port, CallServer calls, CommittedFanOut committed) {
        this.shard = shard;
        this.port = port;
        this.calls = calls;
        this.committed = committed;
    }

    /** Passes the connections of tools to a server from now on. */
    public void open(ToolServer server) {
        port.serveTools(server);
    }

    /** Returns the TLS of the port; null for plaintext. */
    public @Nullable ListenerTls tls() {
        return port.tls();
    }

    void onActive() {
        wasActive = true;
    }

    /** Whether this controller has caught up with a quorum since its start; before that, its ACLs may be of any age. */
    public boolean isReady() {
        return (wasActive || port.hasCaughtUp(image())) && !image().clusterId().isEmpty();
    }

    /** Returns the committed metadata, with the changes of all requests that were answered. */
    public ClusterImage image() {
        return committed.image();
    }

    /**
     * Handles an authorized request like one that a broker has forwarded. A standby answers NOT_CONTROLLER, upon which
     * Kafka's client looks for the active controller.
     *
     * @param done receives the body of the response, once, on any thread
     */
    public void call(ForwardRequest request, Consumer<Outcome<ByteString>> done) {
        Consumer<Outcome<ByteString>> counted = outcome -> {
            inFlight.decrementAndGet();
            done.accept(outcome);
        };
        if (inFlight.incrementAndGet() > MAX_IN_FLIGHT)
            counted.accept(new Outcome.NotDone<>("too many requests of tools are in progress"));
        else
            shard.dispatch(() -> calls.onCall(TOOL, request, response -> counted.accept(outcome(response))),
                    () -> counted.accept(new Outcome.NotDone<>("the node is stopping")));
    }

    private static Outcome<ByteString> outcome(Message message) {
        ForwardResponse response = (ForwardResponse) message;
        return CallOutcomes.of(response.getStatus(), response.getBody(), response.getComplaint());
    }
}
