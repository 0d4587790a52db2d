package io.tidemark.controller.active;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.decision.Sweep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/** The running sweeps, in the order of their next steps. Owned by the controller's shard. */
final class RunningSweeps {
    /** A sweep that is not at its end, with its callback. */
    record Running(Sweep sweep, Set<Integer> leaving, Consumer<Outcome<ClusterImage>> callback) {}

    private final int bound;
    private final SequencedMap<Sweep, Running> ring = new LinkedHashMap<>();
    /** For each leaving broker, the number of its sweeps. */
    private final Map<Integer, Integer> sweepsByBroker = new HashMap<>();
    private Set<Integer> leaving = Set.of();

    RunningSweeps(int bound) {
        this.bound = bound;
    }

    boolean isEmpty() {
        return ring.isEmpty();
    }

    /** Returns the brokers from which running sweeps take leadership and places in ISRs. */
    Set<Integer> leaving() {
        return leaving;
    }

    /** Adds a sweep; returns false if the limit is reached. */
    boolean offer(Running running) {
        if (ring.size() >= bound)
            return false;
        ring.put(running.sweep, running);
        count(running, 1);
        return true;
    }

    /** Returns the sweep whose step is next, and moves it to the end. */
    Running next() {
        Running next = ring.firstEntry().getValue();
        ring.putLast(next.sweep, next);
        return next;
    }

    /** Removes a sweep; returns false if it is not running. */
    boolean remove(Sweep sweep) {
        Running removed = ring.remove(sweep);
        if (removed != null)
            count(removed, -1);
        return removed != null;
    }

    List<Running> removeAll() {
        List<Running> all = new ArrayList<>(ring.values());
        ring.clear();
        sweepsByBroker.clear();
        leaving = Set.of();
        return all;
    }

    private void count(Running running, int change) {
        for (int broker : running.leaving)
            sweepsByBroker.merge(broker, change, (was, more) -> was + more == 0 ? null : was + more);
        if (sweepsByBroker.size() != leaving.size())
            leaving = Set.copyOf(sweepsByBroker.keySet());
    }
}
