package io.tidemark.controller.sim;

import com.google.protobuf.Message;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.ControllerCalls;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.call.PullRequest;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * A node's calls over the simulated network, which behave as {@code RpcControllerCalls}: one connection to each
 * controller, opened by the first call that needs it, which begins with a hello; no other request is sent before that
 * succeeded. On the caller's shard.
 *
 * <p>Some pulls and hellos are also sent as datagrams, which the controller handles as the same request again: late,
 * several times, before or after others. The first response counts, by whichever way it arrives. This simulates
 * requests that are retried over new connections while the old ones still deliver; commands are never duplicated, since
 * no caller sends one twice.
 */
public final class SimulatedCalls implements ControllerCalls {
    static final int COPIED_ONE_IN = 8;
    static final int CONNECT_TIMEOUT_MS = 1_000;

    /** Identifies a connection, whichever node opened it. */
    record ConnectionId(String host, long incarnation, long number) {}

    record Request(ConnectionId connection, long number, Message message) {}

    record Response(long number, Message message) {}

    /** A response that arrives outside its connection. */
    record Copy(ConnectionId connection, Response response) {}

    private static final class Call {
        final Message request;
        final Consumer<Outcome<Message>> callback;
        boolean sent;
        Shard.Timer timer = () -> {};

        Call(Message request, Consumer<Outcome<Message>> callback) {
            this.request = request;
            this.callback = callback;
        }
    }

    private final SimulatedHost host;
    private final SimulatedShard shard;
    private final SeededRandomness randomness;
    private final IntFunction<SimulatedHost> controllers;
    private final Supplier<HelloRequest> greeting;
    private final long incarnation;
    private final Map<Integer, Connection> connections = new LinkedHashMap<>();
    private long numbers;
    private boolean sendsCopies = true;

    /**
     * Creates the calls of one process.
     *
     * @param incarnation the incarnation of the process; another one for each that runs on that host
     * @param controllers returns the host of a controller by its node id
     * @param greeting returns the hello of a new connection
     */
    public SimulatedCalls(SimulatedHost host, SimulatedShard shard, SeededRandomness randomness,
            long incarnation, IntFunction<SimulatedHost> controllers, Supplier<HelloRequest> greeting) {
        this.host = host;
        this.shard = shard;
        this.randomness = randomness.fork("calls of " + host + " " + incarnation);
        this.incarnation = incarnation;
        this.controllers = controllers;
        this.greeting = greeting;
        host.receiveDatagrams(SimulatedCallPort.ANSWERED_COPIES_PORT, shard,
                (_, message) -> copyArrived((Copy) message));
    }

    /** Sends each request only once, for a test that counts messages. */
    public SimulatedCalls withoutCopies() {
        sendsCopies = false;
        return this;
    }

    @Override
    public void call(int nodeId, Message request, long timeoutMs, Consumer<Outcome<Message>> callback) {
        shard.requireOwner(this);
        Connection known = connections.get(nodeId);
        if (known == null || known.over) {
            known = new Connection(nodeId);
            connections.put(nodeId, known);
        }
        known.call(new Call(request, callback), timeoutMs);
    }

    @Override
    public void disconnect(int nodeId) {
        shard.requireOwner(this);
        Connection known = connections.remove(nodeId);
        if (known != null)
            known.end("disconnected");
    }

    private void copyArrived(Copy copy) {
        connections.values().stream().filter(each -> each.id.equals(copy.connection)).findFirst()
                .ifPresent(each -> each.answered(copy.response));
    }

    private final class Connection implements ConnectionEvents {
        private final int nodeId;
        private final ConnectionId id = new ConnectionId(host.name(), incarnation, numbers++);
        private final SimulatedConnection connection;
        private final Map<Long, Call> calls = new LinkedHashMap<>();
        private final long hello = numbers++;
        private Shard.Timer timeout;
        private boolean greeted;
        private boolean over;

        Connection(int nodeId) {
            this.nodeId = nodeId;
            connection = host.connect(shard, controllers.apply(nodeId), SimulatedCallPort.PORT, this);
            timeout = shard.schedule(CONNECT_TIMEOUT_MS, () -> end("no connection in time"));
        }

        void call(Call call, long timeoutMs) {
            long number = numbers++;
            calls.put(number, call);
            call.timer = shard.schedule(timeoutMs, () -> fail(number, "no answer in " + timeoutMs + " ms"));
            if (greeted)
                send(number, call);
        }

        private void send(long number, Call call) {
            call.sent = true;
            Request request = new Request(id, number, call.request);
            connection.send(request);
            boolean mayCopy = call.request instanceof PullRequest || call.request instanceof HelloRequest;
            if (sendsCopies && mayCopy && randomness.oneIn(COPIED_ONE_IN))
                host.sendDatagram(controllers.apply(nodeId), SimulatedCallPort.COPIES_PORT, request);
        }

        @Override
        public void onOpen() {
            timeout.cancel();
            timeout = shard.schedule(CONNECT_TIMEOUT_MS, () -> end("no hello in time"));
            connection.send(new Request(id, hello, greeting.get()));
        }

        @Override
        public void onMessage(Object message) {
            answered((Response) message);
        }

        void answered(Response response) {
            if (over)
                return;
            if (response.number == hello) {
                onHello((HelloResponse) response.message);
                return;
            }
            Call call = calls.remove(response.number);
            if (call != null) {
                call.timer.cancel();
                call.callback.accept(new Outcome.Answered<>(response.message));
            }
        }

        private void onHello(HelloResponse response) {
            timeout.cancel();
            if (response.getStatus() != CallStatus.ANSWERED) {
                end("turned away: " + response.getRefusal());
            } else {
                greeted = true;
                calls.forEach(this::send);
            }
        }

        private void fail(long number, String reason) {
            Call call = calls.remove(number);
            if (call != null) {
                call.timer.cancel();
                call.callback
                        .accept(call.sent ? new Outcome.Unknown<>(reason) : new Outcome.NotDone<>(reason));
            }
        }

        @Override
        public void onClosed(String reason) {
            end(reason);
        }

        void end(String reason) {
            if (over)
                return;
            over = true;
            timeout.cancel();
            connection.close();
            List<Long> pending = new ArrayList<>(calls.keySet());
            shard.execute(() -> pending.forEach(number -> fail(number, reason)));
        }
    }
}
