package io.tidemark.testing.model.search;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Visits every state that can be reached, breadth first, so that a counterexample is a shortest one. States are
 * compared in full and never by a hash alone, so none is missed.
 */
public final class ExhaustiveSearch<S> {
    static final String STUCK = "From here, the system never settles although faults have ended.";

    private static final int NO_PARENT = -1;

    /**
     * The outcome of a search.
     *
     * @param counterexample null if all properties hold in all states
     */
    public record Verdict(int states, long transitions, @Nullable Counterexample counterexample) {}

    private final StateSpace<S> space;
    private final int maxStates;
    private final Map<S, Integer> numbers = new HashMap<>();
    private final List<S> states = new ArrayList<>();
    private final IntStream.Builder parents = IntStream.builder();
    private final ProgressGraph progress = new ProgressGraph();
    private long transitions;

    private ExhaustiveSearch(StateSpace<S> space, int maxStates) {
        this.space = space;
        this.maxStates = maxStates;
    }

    /**
     * Checks the invariants in every state, and that every state can settle.
     *
     * @throws IllegalStateException if there are more than {@code maxStates}, since part of a search shows nothing
     */
    public static <S> Verdict of(StateSpace<S> space, int maxStates) {
        return new ExhaustiveSearch<>(space, maxStates).run();
    }

    private Verdict run() {
        BitSet settled = new BitSet();
        numberOf(space.initial(), NO_PARENT);
        for (int number = 0; number < states.size(); number++) {
            S state = states.get(number);
            String violation = space.violation(state);
            if (violation != null)
                return failure(number, violation);
            settled.set(number, space.isSettled(state));
            for (Transition<S> each : space.transitions(state)) {
                int next = numberOf(each.next(), number);
                if (each.isProgress())
                    progress.add(number, next);
                transitions++;
            }
        }
        int stuck = progress.reaching(settled, states.size()).nextClearBit(0);
        return stuck < states.size() ? failure(stuck, STUCK) : new Verdict(states.size(), transitions, null);
    }

    private int numberOf(S state, int parent) {
        Integer known = numbers.putIfAbsent(state, states.size());
        if (known != null)
            return known;
        if (states.size() == maxStates)
            throw new IllegalStateException(
                    "The search is incomplete: there are more than " + maxStates + " states.");
        states.add(state);
        parents.add(parent);
        return states.size() - 1;
    }

    private Verdict failure(int number, String violation) {
        int[] parentOf = parents.build().toArray();
        List<S> path = new ArrayList<>();
        for (int each = number; each != NO_PARENT; each = parentOf[each])
            path.add(states.get(each));
        return new Verdict(states.size(), transitions, Counterexample.of(space, path.reversed(), violation));
    }
}
