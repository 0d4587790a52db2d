package io.tidemark.cli.verify.check;

import java.util.Arrays;

/** A directed graph. Needs 4 bytes for a node and 4 for an edge, besides the list of edges from which it was made. */
final class DirectedGraph {
    private final int[] starts;
    private final int[] targets;

    /** @param edges pairs of nodes, from and to */
    DirectedGraph(int nodes, IntColumn edges) {
        starts = new int[nodes + 1];
        targets = new int[edges.size() / 2];
        for (int i = 0; i < edges.size(); i += 2)
            starts[edges.get(i)]++;
        for (int node = 0, end = 0; node <= nodes; node++) {
            end += starts[node];
            starts[node] = end;
        }
        for (int i = edges.size() - 2; i >= 0; i -= 2)
            targets[--starts[edges.get(i)]] = edges.get(i + 1);
    }

    int nodes() {
        return starts.length - 1;
    }

    /** The index of the first edge from a node; those of the next node follow. */
    int firstEdge(int node) {
        return starts[node];
    }

    int target(int edge) {
        return targets[edge];
    }

    /**
     * Returns the nodes of a shortest path, both ends included, or an empty array.
     *
     * @param components the path stays in the component of its beginning
     */
    int[] path(int from, int to, StrongComponents components) {
        int[] previous = new int[nodes()];
        Arrays.fill(previous, -1);
        previous[from] = from;
        int[] queue = new int[components.size(from)];
        int queued = 0;
        queue[queued++] = from;
        for (int next = 0; next < queued && previous[to] < 0; next++) {
            int node = queue[next];
            for (int edge = starts[node]; edge < starts[node + 1]; edge++) {
                int target = targets[edge];
                if (previous[target] < 0 && components.areTogether(from, target)) {
                    previous[target] = node;
                    queue[queued++] = target;
                }
            }
        }
        return previous[to] < 0 ? new int[0] : trace(previous, from, to);
    }

    private static int[] trace(int[] previous, int from, int to) {
        int length = 1;
        for (int node = to; node != from; node = previous[node])
            length++;
        int[] path = new int[length];
        int node = to;
        for (int i = length - 1; i >= 0; i--) {
            path[i] = node;
            node = previous[node];
        }
        return path;
    }
}
