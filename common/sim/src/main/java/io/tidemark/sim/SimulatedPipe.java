package io.tidemark.sim;

import io.tidemark.common.port.Shard;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection: delivers messages later, in the same order. While the direction is cut, messages are
 * delayed but not lost, since TCP retransmits them.
 */
final class SimulatedPipe {
    private record InFlight(long dueNanos, Runnable arrival) {}

    private record Outgoing(int bytes, Runnable arrival) {}

    private final SimulatedNetwork network;
    private final SimulatedNetwork.Direction direction;
    private final Deque<InFlight> inFlight = new ArrayDeque<>();

    /** The messages that wait for bandwidth; the first one is being sent. */
    private final Deque<Outgoing> outgoing = new ArrayDeque<>();
    private Shard.@Nullable Timer timer;
    private boolean stalled;
    private long notBeforeNanos;

    SimulatedPipe(SimulatedNetwork network, SimulatedHost from, SimulatedHost to) {
        this.network = network;
        this.direction = new SimulatedNetwork.Direction(from.name(), to.name());
    }

    void push(Runnable arrival) {
        push(0, arrival);
    }

    void push(int bytes, Runnable arrival) {
        outgoing.add(new Outgoing(bytes, arrival));
        if (outgoing.size() == 1)
            sendFirst();
    }

    private void sendFirst() {
        Outgoing first = outgoing.peek();
        if (first == null)
            return;
        network.transfer(direction, first.bytes, () -> {
            if (!outgoing.remove(first))
                return;
            propagate(first.arrival);
            sendFirst();
        });
    }

    private void propagate(Runnable arrival) {
        InFlight last = inFlight.peekLast();
        long due = network.arrivalNanos(direction);
        inFlight.add(new InFlight(last == null ? due : Math.max(due, last.dueNanos), arrival));
        arm();
    }

    /** Loses a random number of the last messages in flight: none, some, or all. */
    void loseTail() {
        outgoing.clear();
        long kept = network.randomness().nextLong(inFlight.size() + 1L);
        while (inFlight.size() > kept)
            inFlight.removeLast();
    }

    SimulatedNetwork.Direction direction() {
        return direction;
    }

    /** Resumes after the cut has healed: delayed messages are delivered from {@code retryNanos} on. */
    void resume(long retryNanos) {
        stalled = false;
        notBeforeNanos = retryNanos;
        arm();
    }

    private void arm() {
        InFlight first = inFlight.peek();
        if (timer == null && !stalled && first != null)
            timer = network.at(Math.max(first.dueNanos, notBeforeNanos), this::arrive);
    }

    private void arrive() {
        timer = null;
        if (network.isCut(direction)) {
            stalled = true;
            network.stalled(this);
            return;
        }
        for (InFlight next = inFlight.peek(); next != null
                && next.dueNanos <= network.nowNanos(); next = inFlight.peek()) {
            inFlight.remove();
            next.arrival.run();
        }
        arm();
    }
}
