package io.tidemark.testing.model.search;

import java.util.Arrays;
import java.util.BitSet;

/** The transitions that are progress, between the numbers of states. They are many, so they are kept in one array. */
final class ProgressGraph {
    /** The target in the upper half of each, so that sorting groups them by it. */
    private long[] edges = new long[1024];
    private int count;

    void add(int from, int to) {
        if (count == edges.length)
            edges = Arrays.copyOf(edges, count + count / 2);
        edges[count++] = edge(from, to);
    }

    private static long edge(int from, int to) {
        return (long) to << Integer.SIZE | from;
    }

    /** Returns the states from which one of the goals can be reached. */
    BitSet reaching(BitSet goals, int states) {
        Arrays.sort(edges, 0, count);
        BitSet found = (BitSet) goals.clone();
        int[] open = Arrays.copyOf(goals.stream().toArray(), states);
        for (int size = goals.cardinality(); size > 0;) {
            int to = open[--size];
            // No edge equals this key, which sorts just before those that lead to the state.
            int first = -Arrays.binarySearch(edges, 0, count, edge(0, to) - 1) - 1;
            for (int i = first; i < count && edges[i] >>> Integer.SIZE == to; i++) {
                int from = (int) edges[i];
                if (!found.get(from)) {
                    found.set(from);
                    open[size++] = from;
                }
            }
        }
        return found;
    }
}
