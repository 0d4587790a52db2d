package io.tidemark.controller.active;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Outcome;
import io.tidemark.controller.decision.Sweep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The running sweeps, in the order of their next steps. Owned by the controller's shard. */
final class RunningSweeps {
    /** A sweep that is not at its end, with its callback. */
    record Running(Sweep sweep, Set<Integer> leaving, Consumer<Outcome<ClusterImage>> callback) {}

    private final int bound;
    private final ArrayDeque<Running> ring = new ArrayDeque<>();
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
        ring.add(running);
        recount();
        return true;
    }

    /** Returns the sweep whose step is next, and moves it to the end. */
    Running next() {
        Running next = ring.remove();
        ring.add(next);
        return next;
    }

    /** Removes a sweep; returns false if it is not running. */
    @SuppressWarnings("ReferenceEquality")
    boolean remove(Sweep sweep) {
        boolean removed = ring.removeIf(each -> each.sweep == sweep);
        recount();
        return removed;
    }

    List<Running> removeAll() {
        List<Running> all = new ArrayList<>(ring);
        ring.clear();
        recount();
        return all;
    }

    private void recount() {
        Set<Integer> all = new HashSet<>();
        ring.forEach(each -> all.addAll(each.leaving()));
        leaving = Set.copyOf(all);
    }
}
