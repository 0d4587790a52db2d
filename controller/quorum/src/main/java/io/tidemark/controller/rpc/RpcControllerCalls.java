package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.ControllerLocator;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to controllers, over one connection to each. The first call that needs a connection opens it, and it
 * begins with a hello; a call after it has closed opens a new one, so the caller decides how often to retry. Confined
 * to the caller's shard.
 */
public final class RpcControllerCalls implements ControllerCalls {
    /**
     * The maximum number of calls to one controller without a response; lower than the limit of a controller's port.
     */
    static final int MAX_CALLS_IN_FLIGHT = RpcTransport.MAX_CALLS_IN_FLIGHT / 2;

    /** The timeout for the TCP connection, unless longer round trips have been measured. */
    public static final int CONNECT_TIMEOUT_MS = 1_000;

    private final Shard shard;
    private final RpcTransport transport;
    private final ControllerLocator addresses;
    private final int connectTimeoutMs;
    private final Map<Integer, PeerConnection> connections = new HashMap<>();

    /** The connections that are being established to replace silent ones. */
    private final Map<Integer, PeerConnection> replacements = new HashMap<>();
    /**
     * Creates the client of one node.
     *
     * @param shard the caller's shard
     * @param transport supports {@link RpcCallServer#TYPES}; its handshake identifies the caller
     * @param addresses returns a controller's address by its node id, or null when it is unknown; it may be unresolved
     * @param connectTimeoutMs for the TCP connection, without the exchange of hellos
     */
    public RpcControllerCalls(Shard shard, RpcTransport transport,
            ControllerLocator addresses, int connectTimeoutMs) {
        this.shard = shard;
        this.transport = transport;
        this.addresses = addresses;
        this.connectTimeoutMs = connectTimeoutMs;
    }

    @Override
    public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        shard.requireOwner(this);
        PeerConnection connection = connection(nodeId);
        if (connection == null) {
            fail(callback, "no address of controller " + nodeId + " is known");
            return;
        }
        if (connection.pendingCalls() >= MAX_CALLS_IN_FLIGHT) {
            fail(callback, MAX_CALLS_IN_FLIGHT + " calls to controller " + nodeId + " wait already");
            return;
        }
        connection.call(request, new OutcomeCallback(request, outcome -> {
            if (outcome instanceof Outcome.Answered)
                closeIfPresent(replacements.remove(nodeId));
            callback.accept(outcome);
        }), timeoutMs);
    }

    private void fail(Consumer<Outcome<Message>> callback, String reason) {
        shard.execute(() -> callback.accept(new Outcome.NotDone<>(reason)));
    }

    private @Nullable PeerConnection connection(int nodeId) {
        PeerConnection known = connections.get(nodeId);
        if (known != null && known.isUsable())
            return known;
        PeerConnection next = replacements.containsKey(nodeId) ? replacements.remove(nodeId) : open(nodeId);
        if (next == null)
            connections.remove(nodeId);
        else
            connections.put(nodeId, next);
        return next;
    }

    private @Nullable PeerConnection open(int nodeId) {
        InetSocketAddress address = addresses.address(nodeId);
        if (address == null)
            return null;
        PeerConnection opened = PeerConnection.open(new Endpoint(address.getHostString(), address.getPort()),
                transport, new ExpectedPeerHandshake(nodeId, transport.handshake()), connectTimeoutMs);
        opened.connected().addListener(result -> {
            if (!result.isSuccess())
                addresses.onUnreachable(nodeId, address);
        });
        return opened;
    }

    @Override
    public void disconnect(int nodeId) {
        shard.requireOwner(this);
        closeIfPresent(replacements.remove(nodeId));
        closeIfPresent(connections.remove(nodeId));
    }

    @Override
    public void replaceConnection(int nodeId) {
        shard.requireOwner(this);
        PeerConnection silent = connections.get(nodeId);
        if (silent == null || silent.channel() == null || replacements.containsKey(nodeId))
            return;
        PeerConnection replacement = open(nodeId);
        if (replacement == null)
            return;
        replacements.put(nodeId, replacement);
        replacement.connected().addListener(result -> shard.dispatch(() -> {
            if (replacements.remove(nodeId, replacement) && result.isSuccess())
                closeIfPresent(connections.put(nodeId, replacement));
        }, replacement::close));
    }

    private static void closeIfPresent(@Nullable PeerConnection connection) {
        if (connection != null)
            connection.close();
    }

    /** Closes all connections; their calls fail. */
    public void close() {
        shard.requireOwner(this);
        List.copyOf(connections.keySet()).forEach(this::disconnect);
    }

    /** The node's handshake, which also checks that the peer is the expected controller; a negative id accepts any. */
    private record ExpectedPeerHandshake(int nodeId, Handshake handshake) implements Handshake {
        @Override
        public HelloRequest hello() {
            return handshake.hello();
        }

        @Override
        public @Nullable String rejectionReason(String peer, HelloResponse response) {
            String objection = handshake.rejectionReason(peer, response);
            if (objection != null || nodeId < 0 || response.getNodeId() == nodeId)
                return objection;
            return "controller " + nodeId + " was expected at " + peer + ", but node " + response.getNodeId()
                    + " answers there";
        }
    }

    /** Passes the outcome to the caller, on its shard. */
    private final class OutcomeCallback implements InvokeCallback {
        private final Message request;
        private final Consumer<Outcome<Message>> callback;

        OutcomeCallback(Message request, Consumer<Outcome<Message>> callback) {
            this.request = request;
            this.callback = callback;
        }

        @Override
        public void complete(@Nullable Object response, @Nullable Throwable cause) {
            // Once the shard is closed this runs on another thread, and the caller needs no outcome any more.
            if (shard.inShard())
                callback.accept(outcome(response, cause));
        }

        private Outcome<Message> outcome(@Nullable Object response, @Nullable Throwable cause) {
            if (response instanceof Message message && cause == null)
                return new Outcome.Answered<>(message);
            // The caller of a hello gets the peer's refusal as its response, whether it refused this hello or the
            // connection's own.
            if (request instanceof HelloRequest && cause instanceof CallNotSent unsent
                    && unsent.refusal() != null)
                return new Outcome.Answered<>(unsent.refusal());
            String reason = cause == null ? "no response" : String.valueOf(cause.getMessage());
            if (request instanceof HelloRequest && cause instanceof CallNotSent unsent
                    && unsent.isHandshakeFailure())
                return new Outcome.NotDone<>(HANDSHAKE_FAILED, reason);
            return cause instanceof CallNotSent ? new Outcome.NotDone<>(reason)
                    : new Outcome.Unknown<>(reason);
        }

        @Override
        public Executor executor() {
            return shard;
        }
    }
}
