package io.tidemark.broker.sim;

import io.tidemark.replication.request.ProduceResult;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * A producer's connection to a broker, with several requests in flight. They arrive in order. If the connection breaks
 * or one of them is not answered in time, all fail; those that were sent may still arrive later.
 */
final class ProducerConnection implements ConnectionEvents {
    /** Kafka's limit for idempotent producers. */
    static final int MAX_IN_FLIGHT = 5;

    /** The port on which brokers accept producers. */
    private static final int PORT = 9094;
    private static final long ANSWER_WITHIN_MS = 600;

    /** A request: what the broker runs when it arrives, and the client's callback. */
    private record Call(Request request, Consumer<ProduceResult> callback) {}

    private record Response(Call call, ProduceResult result) {}

    /** The broker's part of a request. */
    interface Request {
        void arrive(ClusterBroker.Incarnation incarnation, ProducerSocket socket,
                Consumer<ProduceResult> callback);
    }

    private final SimulatedConnection connection;
    private final SimulatedShard shard;
    private final List<Call> inFlight = new ArrayList<>();
    private boolean isOver;

    ProducerConnection(SimulatedShard shard, SimulatedHost from, SimulatedHost to) {
        this.shard = shard;
        connection = from.connect(shard, to, PORT, this);
    }

    /** Accepts the connections of producers to a broker's process. */
    static void accept(ClusterBroker.Incarnation incarnation) {
        incarnation.broker().host.listen(PORT, incarnation.first(), connection -> new ConnectionEvents() {
            private final ProducerSocket socket = new ProducerSocket(incarnation);

            @Override
            public void onMessage(Object message) {
                Call call = (Call) message;
                call.request.arrive(incarnation, socket,
                        result -> connection.send(new Response(call, result)));
            }

            @Override
            public void onClosed(String reason) {
                socket.reset();
            }
        });
    }

    boolean isOver() {
        return isOver;
    }

    boolean isFull() {
        return inFlight.size() >= MAX_IN_FLIGHT;
    }

    void send(Request request, Consumer<ProduceResult> callback) {
        Call call = new Call(request, callback);
        inFlight.add(call);
        connection.send(call);
        shard.schedule(ANSWER_WITHIN_MS, () -> {
            if (!inFlight.contains(call))
                return;
            connection.close();
            onClosed("no response in time");
        });
    }

    @Override
    public void onMessage(Object message) {
        Response response = (Response) message;
        if (inFlight.remove(response.call))
            response.call.callback.accept(response.result);
    }

    @Override
    public void onClosed(String reason) {
        isOver = true;
        List<Call> failed = List.copyOf(inFlight);
        inFlight.clear();
        failed.forEach(each -> each.callback.accept(ProduceResult.failed(Errors.NETWORK_EXCEPTION)));
    }
}
