package io.tidemark.cli.verify.check;

/**
 * The strongly connected components of a graph: two nodes are in one component if there is a path from each to the
 * other. So a graph has a cycle exactly if a component has more than one node. This is Tarjan's algorithm, with a stack
 * of its own instead of recursion.
 */
final class StrongComponents {
    private final DirectedGraph graph;

    /** For each node its place in the order of visits, from 1 on, or 0. */
    private final int[] visits;

    /** For each node the earliest visit of a node of its component that is known to be reachable. */
    private final int[] lowest;

    /** For each node the number of its component, from 1 on, or 0. */
    private final int[] components;
    private final int[] sizes;

    /** Nodes without a component yet, and behind them the nodes that have one. */
    private final int[] open;
    private final int[] order;
    private final int[] path;
    private final int[] nextEdges;
    private int openCount;
    private int orderCount;
    private int visitCount;
    private int componentCount;

    StrongComponents(DirectedGraph graph) {
        this.graph = graph;
        int nodes = graph.nodes();
        visits = new int[nodes];
        lowest = new int[nodes];
        components = new int[nodes];
        sizes = new int[nodes + 1];
        open = new int[nodes];
        order = new int[nodes];
        path = new int[nodes];
        nextEdges = new int[nodes];
        for (int node = 0; node < nodes; node++) {
            if (visits[node] == 0)
                explore(node);
        }
    }

    private void explore(int root) {
        int depth = 0;
        path[0] = enter(root);
        while (depth >= 0) {
            int node = path[depth];
            if (nextEdges[node] < graph.firstEdge(node + 1)) {
                int target = graph.target(nextEdges[node]++);
                if (visits[target] == 0)
                    path[++depth] = enter(target);
                else if (components[target] == 0)
                    lowest[node] = Math.min(lowest[node], visits[target]);
                continue;
            }
            if (lowest[node] == visits[node])
                closeComponent(node);
            depth--;
            if (depth >= 0)
                lowest[path[depth]] = Math.min(lowest[path[depth]], lowest[node]);
        }
    }

    private int enter(int node) {
        visits[node] = ++visitCount;
        lowest[node] = visitCount;
        nextEdges[node] = graph.firstEdge(node);
        open[openCount++] = node;
        return node;
    }

    private void closeComponent(int root) {
        componentCount++;
        int node;
        do {
            node = open[--openCount];
            components[node] = componentCount;
            sizes[componentCount]++;
            order[orderCount++] = node;
        } while (node != root);
    }

    boolean areTogether(int one, int other) {
        return components[one] == components[other];
    }

    /** Returns the number of a node's component, from 1 up to the number of nodes. */
    int component(int node) {
        return components[node];
    }

    /** Returns the number of nodes in a node's component. */
    int size(int node) {
        return sizes[components[node]];
    }

    /**
     * Returns a node by its place in a topological order: edges between components lead from lower places to higher
     * ones.
     */
    int inOrder(int place) {
        return order[order.length - 1 - place];
    }
}
