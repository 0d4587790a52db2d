package io.tidemark.controller.lifecycle;

import io.tidemark.controller.call.PortProbe;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Ports that refuse connections, accept them, or do not respond, as the test determines; an unknown one refuses. */
final class ScriptedPorts implements PortProbe {
    /** The time until a result, and the timeout of a port that does not respond. */
    static final long ANSWER_MS = 2;

    private static final long SILENCE_MS = 500;

    private final SimulatedShard shard;
    private final Map<String, ProbeResult> results = new HashMap<>();
    private final List<String> probed = new ArrayList<>();

    ScriptedPorts(SimulatedShard shard) {
        this.shard = shard;
    }

    void set(String host, ProbeResult result) {
        results.put(host, result);
    }

    /** Returns the hosts that were probed, in their order. */
    List<String> probed() {
        return probed;
    }

    @Override
    public void probe(String host, int port, Consumer<ProbeResult> callback) {
        shard.requireOwner(this);
        probed.add(host);
        ProbeResult result = results.getOrDefault(host, ProbeResult.REFUSED);
        shard.schedule(result == ProbeResult.UNKNOWN ? SILENCE_MS : ANSWER_MS, () -> callback.accept(result));
    }
}
