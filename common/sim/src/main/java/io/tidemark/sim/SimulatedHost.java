package io.tidemark.sim;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A machine of the {@link SimulatedNetwork}, whose address outlives its processes. The listeners and connections of a
 * process end with it.
 */
public final class SimulatedHost {
    private record DatagramReceiver(SimulatedShard shard, BiConsumer<SimulatedHost, Object> receiver) {}

    private final SimulatedNetwork network;
    private final String name;
    private final Map<Integer, SimulatedListener> listeners = new LinkedHashMap<>();
    private final Map<Integer, DatagramReceiver> receivers = new LinkedHashMap<>();

    SimulatedHost(SimulatedNetwork network, String name) {
        this.network = network;
        this.name = name;
    }

    public String name() {
        return name;
    }

    /**
     * Makes a process listen on a port until it dies. While it is paused, its machine still accepts connections, but
     * the process does not respond.
     *
     * @param acceptor returns the callbacks for a new connection; called on {@code shard}
     */
    public void listen(int port, SimulatedShard shard,
            Function<SimulatedConnection, ConnectionEvents> acceptor) {
        SimulatedListener listener = new SimulatedListener(shard, acceptor);
        if (listeners.putIfAbsent(port, listener) != null)
            throw new IllegalStateException(name + " listens at " + port + " already");
        shard.process().addExitAction(() -> listeners.remove(port, listener));
    }

    /** Refuses new connections to a port; existing ones stay. */
    public void stopListening(int port) {
        listeners.remove(port);
    }

    /**
     * Connects a process of this host to a port of another host, or of this one. The connection is refused if no
     * process listens; while one of the two directions is cut, it stays pending.
     */
    public SimulatedConnection connect(SimulatedShard shard, SimulatedHost to, int port,
            ConnectionEvents events) {
        SimulatedConnection connection = new SimulatedConnection(network, this, to, shard);
        connection.connect(port, events);
        return connection;
    }

    /** Handles a request for a connection. */
    void requestConnection(SimulatedConnection client, int port) {
        SimulatedListener listener = listeners.get(port);
        if (listener == null)
            client.refusedBy(new SimulatedPipe(network, this, client.local()));
        else
            SimulatedConnection.accept(client, network, listener);
    }

    /** Registers the receiver of datagrams to a port until its process dies; replaces an earlier one. */
    public void receiveDatagrams(int port, SimulatedShard shard, BiConsumer<SimulatedHost, Object> receiver) {
        DatagramReceiver receives = new DatagramReceiver(shard, receiver);
        receivers.put(port, receives);
        shard.process().addExitAction(() -> receivers.remove(port, receives));
    }

    /**
     * Sends a message that may be lost, duplicated or reordered, like the requests of a protocol that retries them over
     * new connections.
     */
    public void sendDatagram(SimulatedHost to, int port, Object message) {
        network.datagram(this, to, () -> to.datagramArrived(this, port, message));
    }

    private void datagramArrived(SimulatedHost from, int port, Object message) {
        DatagramReceiver to = receivers.get(port);
        if (to != null)
            to.shard.execute(() -> to.receiver.accept(from, message));
    }

    @Override
    public String toString() {
        return name;
    }
}
