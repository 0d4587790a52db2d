package io.tidemark.controller.client;

import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.FakeConnection;
import io.tidemark.controller.call.CallServer;
import io.tidemark.controller.call.CallerConnection;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends one node's calls to controllers in memory. Each message has its own random delay, so messages overtake each
 * other; some messages are lost, and some requests, except commands, arrive twice. Confined to the scheduler's thread.
 */
final class LossyCalls implements ControllerCalls {
    private static final int CONNECT_TIMEOUT_MS = 500;

    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final Map<Integer, Server> servers = new TreeMap<>();
    private final List<String> sent = new ArrayList<>();
    int minDelayMs;
    int maxDelayMs = 1;
    int lostOneIn = Integer.MAX_VALUE;
    int doubledOneIn = Integer.MAX_VALUE;

    /** Whether requests arrive but all responses are lost, so that no new connection can be established. */
    boolean losesResponses;

    LossyCalls(SimulatedShard shard, SeededRandomness random) {
        this.shard = shard;
        this.random = random;
    }

    /** A controller, and the connection to it. */
    private static final class Server {
        private final SimulatedShard shard;
        private final CallServer server;
        private final Set<Pending> pending = new LinkedHashSet<>();
        private @Nullable CallerConnection connection;
        private @Nullable CallerConnection swallowing;
        private boolean cut;

        Server(SimulatedShard shard, CallServer server) {
            this.shard = shard;
            this.server = server;
        }
    }

    private static final class Pending {
        private final Server server;
        private final Consumer<Outcome<Message>> callback;
        private Shard.Timer timeout = () -> {};

        Pending(Server server, Consumer<Outcome<Message>> callback) {
            this.server = server;
            this.callback = callback;
        }

        void end(Outcome<Message> outcome) {
            if (!server.pending.remove(this))
                return;
            timeout.cancel();
            callback.accept(outcome);
        }
    }

    /** Adds a controller that has started in a process of its own. */
    void serve(int nodeId, SimulatedShard on, CallServer server) {
        servers.put(nodeId, new Server(on, server));
    }

    /** Removes a controller whose process has ended: new calls to it are refused, and calls in flight fail. */
    void removeServer(int nodeId) {
        Server dead = servers.remove(nodeId);
        if (dead != null)
            failPendingCalls(dead, "connection reset");
    }

    /** Drops all messages in both directions while the network to a controller is cut. */
    void cut(int nodeId, boolean isCut) {
        Server server = servers.get(nodeId);
        if (server != null)
            server.cut = isCut;
    }

    /** Leaves the current connection to a controller open, but drops everything that is sent on it. */
    void breakConnection(int nodeId) {
        Server server = servers.get(nodeId);
        if (server != null)
            server.swallowing = server.connection;
    }

    /** All requests in the order of sending, as {@code node:Type}. */
    List<String> sent() {
        return sent;
    }

    @Override
    public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        sent.add(nodeId + ":" + request.getClass().getSimpleName());
        Server server = servers.get(nodeId);
        if (server == null || server.shard.isDead()) {
            shard.schedule(delayMs(),
                    () -> callback.accept(new Outcome.NotDone<>("connection refused")));
            return;
        }
        if (losesResponses && server.connection == null) {
            shard.schedule(CONNECT_TIMEOUT_MS,
                    () -> callback.accept(new Outcome.NotDone<>("connection timed out")));
            return;
        }
        Pending call = new Pending(server, callback);
        server.pending.add(call);
        call.timeout = shard.schedule(timeoutMs,
                () -> call.end(new Outcome.Unknown<>("no answer in " + timeoutMs + " ms")));
        CallerConnection connection = server.connection == null ? new FakeConnection("memory")
                : server.connection;
        server.connection = connection;
        transmit(call, connection, request);
        if (!(request instanceof ForwardRequest) && random.oneIn(doubledOneIn))
            transmit(call, connection, request);
    }

    private void transmit(Pending call, CallerConnection connection, Message request) {
        Server to = call.server;
        if (isLost(to) || connection.equals(to.swallowing))
            return;
        to.shard.schedule(delayMs(), () -> to.server.onCall(connection, request, response -> {
            if (!isLost(to) && !losesResponses && !connection.equals(to.swallowing))
                shard.schedule(delayMs(), () -> call.end(new Outcome.Answered<>(response)));
        }));
    }

    private boolean isLost(Server server) {
        return server.cut || random.oneIn(lostOneIn);
    }

    private int delayMs() {
        return minDelayMs + random.nextInt(maxDelayMs - minDelayMs + 1);
    }

    @Override
    public void disconnect(int nodeId) {
        Server server = servers.get(nodeId);
        if (server != null)
            failPendingCalls(server, "disconnected");
    }

    private void failPendingCalls(Server server, String why) {
        CallerConnection connection = server.connection;
        server.connection = null;
        if (connection != null)
            server.shard.schedule(delayMs(), () -> server.server.onClosed(connection));
        for (Pending each : List.copyOf(server.pending))
            shard.schedule(delayMs(), () -> each.end(new Outcome.Unknown<>(why)));
    }
}
