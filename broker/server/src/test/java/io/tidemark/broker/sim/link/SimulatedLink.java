package io.tidemark.broker.sim.link;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.common.wire.PooledFetchRequest;
import io.tidemark.sim.ConnectionEvents;
import io.tidemark.sim.SimulatedConnection;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** A broker's connection to another one over the simulated network; behaves like {@link BrokerLink}. */
public final class SimulatedLink implements RequestLink, ConnectionEvents {
    /** The port on which leaders accept their followers' connections. */
    public static final int PORT = 9092;
    private static final long CONNECT_TIMEOUT_MS = 1_000;

    /** A request in transit. */
    public record Request(short version, ApiMessage body) {}

    private final SimulatedConnection connection;
    private final BrokerLink.Listener listener;
    private final Deque<Consumer<ApiMessage>> pending = new ArrayDeque<>();
    private boolean isOpen;
    private boolean isClosed;

    public SimulatedLink(SimulatedHost from, SimulatedShard shard, SimulatedHost to, int port,
            BrokerLink.Listener listener) {
        this.listener = listener;
        connection = from.connect(shard, to, port, this);
        shard.schedule(CONNECT_TIMEOUT_MS, () -> {
            if (!isOpen && !isClosed) {
                connection.close();
                onClosed("no connection in time");
            }
        });
    }

    @Override
    public boolean isConnected() {
        return isOpen && !isClosed;
    }

    @Override
    public boolean canSend() {
        return isConnected() && pending.size() < BrokerLink.MAX_PENDING;
    }

    @Override
    public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
        if (!canSend())
            throw new IllegalStateException(this + " cannot send now");
        pending.add(response);
        connection.send(
                new Request(version, request instanceof PooledFetchRequest pooled ? take(pooled) : request));
    }

    /** Returns a copy, and gives the request back to its sender as a real link does. */
    private static FetchRequestData take(PooledFetchRequest request) {
        FetchRequestData copy = request.duplicate();
        copy.unknownTaggedFields().addAll(request.unknownTaggedFields());
        request.recycle();
        return copy;
    }

    @Override
    public void close() {
        isClosed = true;
        connection.close();
    }

    @Override
    public void onOpen() {
        if (isClosed)
            return;
        isOpen = true;
        listener.onConnected();
    }

    @Override
    public void onMessage(Object message) {
        if (isClosed)
            return;
        pending.remove().accept((ApiMessage) message);
    }

    @Override
    public void onClosed(String reason) {
        if (isClosed)
            return;
        isClosed = true;
        listener.onClosed(reason);
    }

    @Override
    public String toString() {
        return "the link " + connection;
    }
}
