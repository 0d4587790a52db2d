package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.record.Listener;
import io.tidemark.controller.call.PortProbe;
import io.tidemark.controller.call.PortProbe.ProbeResult;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Probes the ports of brokers, a bounded number at once, and queues the other probes. Uses the listener on which other
 * brokers connect. Owned by the controller's shard.
 */
final class PortProbeQueue {
    /** The most probes at once. */
    static final int MAX_PROBES = 64;

    /** The most queued probes; beyond that a broker is only fenced by its session timeout. */
    static final int MAX_WAITING = 10_000;

    private record Waiting(Listener listener, Consumer<ProbeResult> callback) {}

    private final PortProbe port;
    private final String interBrokerListener;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private int running;

    PortProbeQueue(PortProbe port, String interBrokerListener) {
        this.port = port;
        this.interBrokerListener = interBrokerListener;
    }

    void probe(List<Listener> listeners, Consumer<ProbeResult> callback) {
        if (listeners.isEmpty() || waiting.size() >= MAX_WAITING)
            return;
        Listener listener = listeners.stream().filter(each -> each.getName().equals(interBrokerListener))
                .findFirst().orElse(listeners.getFirst());
        waiting.add(new Waiting(listener, callback));
        startNext();
    }

    /** Drops the queued probes when this node is no longer active. */
    void forget() {
        waiting.clear();
    }

    private void startNext() {
        while (running < MAX_PROBES && !waiting.isEmpty()) {
            Waiting next = waiting.remove();
            running++;
            port.probe(next.listener.getHost(), next.listener.getPort(), result -> {
                running--;
                next.callback.accept(result);
                startNext();
            });
        }
    }
}
