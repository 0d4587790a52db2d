package io.tidemark.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection with the guarantees of TCP: until the connection breaks, the other end receives all messages
 * in order and exactly once. Messages are passed by reference, so they must be immutable. Owned by the shard that it
 * was created for.
 */
public final class SimulatedConnection {
    private enum State {
        CONNECTING,
        OPEN,
        OVER
    }

    private final SimulatedNetwork network;
    private final SimulatedHost local;
    private final SimulatedHost remote;
    private final SimulatedShard shard;
    private final SimulatedPipe out;
    private final Runnable whenProcessDies;
    private final List<Runnable> unsent = new ArrayList<>();
    private @Nullable SimulatedConnection peer;
    private @Nullable ConnectionEvents events;

    /** The state in the machine's kernel; the shard is notified later. */
    private State state = State.CONNECTING;

    /** Whether the shard closed the connection, or was notified of its end. */
    private boolean ended;

    SimulatedConnection(SimulatedNetwork network, SimulatedHost local, SimulatedHost remote,
            SimulatedShard shard) {
        this.network = network;
        this.local = local;
        this.remote = remote;
        this.shard = shard;
        this.out = new SimulatedPipe(network, local, remote);
        this.whenProcessDies = this::breakOff;
        network.add(this);
        shard.process().addExitAction(whenProcessDies);
    }

    public SimulatedHost local() {
        return local;
    }

    public SimulatedHost remote() {
        return remote;
    }

    /** Sends a message once the connection is open; drops it if the connection has ended. */
    public void send(Object message) {
        send(message, 0);
    }

    /** As {@link #send(Object)}, for a message that takes its part of the link's bandwidth. */
    public void send(Object message, int bytes) {
        shard.requireOwner(this);
        if (ended)
            return;
        switch (state) {
            case CONNECTING -> unsent.add(() -> transmit(message, bytes));
            case OPEN -> transmit(message, bytes);
            case OVER -> {
                // The kernel knows of the end, but the process is not notified yet.
            }
        }
    }

    /** Closes the connection gracefully: the other end first receives all messages that were sent. */
    public void close() {
        shard.requireOwner(this);
        ended = true;
        if (state == State.OVER)
            return;
        out.push(() -> hangUp("closed"));
        end();
    }

    /** Whether this end has neither closed the connection nor been notified of its end. */
    public boolean isLive() {
        return !ended;
    }

    void connect(int port, ConnectionEvents callbacks) {
        events = callbacks;
        out.push(() -> remote.requestConnection(this, port));
    }

    /** Creates the server's end of a connection when the client's request arrives. */
    static void accept(SimulatedConnection client, SimulatedNetwork network, SimulatedListener listener) {
        SimulatedHost host = client.remote;
        SimulatedConnection server = new SimulatedConnection(network, host, client.local, listener.shard());
        server.state = State.OPEN;
        server.peer = client;
        client.peer = server;
        server.shard.execute(() -> server.events = listener.acceptor().apply(server));
        server.out.push(client::opened);
    }

    /** Refuses the connection, since no process listens; the refusal has the latency of a message. */
    void refusedBy(SimulatedPipe answers) {
        answers.push(() -> over("refused"));
    }

    private void opened() {
        if (state != State.CONNECTING)
            return;
        state = State.OPEN;
        unsent.forEach(Runnable::run);
        unsent.clear();
        notifyShard(ConnectionEvents::onOpen);
    }

    private void transmit(Object message, int bytes) {
        SimulatedConnection to = peer;
        if (to != null)
            out.push(bytes, () -> to.arrived(message));
    }

    private void arrived(Object message) {
        if (state == State.OPEN)
            notifyShard(events -> events.onMessage(message));
    }

    /** Ends the connection in the kernel, and notifies the process. */
    private void over(String reason) {
        if (state == State.OVER)
            return;
        end();
        notifyShard(each -> {
            ended = true;
            each.onClosed(reason);
        });
    }

    private void notifyShard(Consumer<ConnectionEvents> what) {
        shard.execute(() -> {
            ConnectionEvents to = events;
            if (!ended && to != null)
                what.accept(to);
        });
    }

    /**
     * Resets the connection after this end's process died: some of its messages are lost, and the other end is
     * notified, unless the direction is cut.
     */
    private void breakOff() {
        if (state == State.OVER)
            return;
        out.loseTail();
        out.push(() -> hangUp("reset"));
        end();
    }

    /** Resets the connection from outside; both ends are notified, each with its own latency. */
    void reset() {
        SimulatedConnection other = peer;
        if (state != State.OPEN || other == null || other.state != State.OPEN)
            return;
        out.loseTail();
        other.out.loseTail();
        out.push(() -> hangUp("reset"));
        other.out.push(() -> other.hangUp("reset"));
    }

    /** Ends the other end, if there is one: the request may never have been accepted. */
    private void hangUp(String reason) {
        SimulatedConnection other = peer;
        if (other != null)
            other.over(reason);
    }

    private void end() {
        state = State.OVER;
        unsent.clear();
        network.remove(this);
        shard.process().removeExitAction(whenProcessDies);
    }

    @Override
    public String toString() {
        return local + " to " + remote;
    }
}
