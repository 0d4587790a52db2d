package io.tidemark.cli.verify.check;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds transactions that depend on each other in a circle. A single record cannot be a part of one, so the nodes are
 * the committed transactions that have sent something. There is an edge from a transaction to the one whose records
 * follow next in a partition ("ww"), and to one that has read its records ("wr").
 */
final class TransactionCycles extends RecordCheck {
    /** How many operations of a cycle are reported. */
    private static final int MAX_PROOF = 20;

    private static final int NONE = -1;

    /** For each operation its node, or {@link #NONE}. */
    private final int[] nodes;
    private final IntColumn transactions = new IntColumn();

    TransactionCycles(Input input) {
        super(input);
        nodes = new int[operations.size()];
        Arrays.fill(nodes, NONE);
        for (int record = 0; record < records.size(); record++)
            addNode(records.sender(record));
    }

    private void addNode(int operation) {
        if (operation == RecordTable.NONE || nodes[operation] != NONE || !outcomes.isTransaction(operation)
                || !outcomes.hasCommitted(operation))
            return;
        nodes[operation] = transactions.size();
        transactions.add(operation);
    }

    void check() {
        IntColumn writes = writes();
        DirectedGraph graph = new DirectedGraph(transactions.size(), writes);
        report(Rule.WRITE_CYCLE, false, graph, new StrongComponents(graph), writes, new BitSet());
        BitSet reported = checkReads();
        IntColumn reads = reads(true);
        for (int i = 0; i < reads.size(); i++)
            writes.add(reads.get(i));
        graph = new DirectedGraph(transactions.size(), writes);
        report(Rule.READ_CYCLE, false, graph, new StrongComponents(graph), reads, reported);
    }

    /** Returns a node of each reported cycle. */
    private BitSet checkReads() {
        IntColumn reads = reads(false);
        DirectedGraph graph = new DirectedGraph(transactions.size(), reads);
        StrongComponents components = new StrongComponents(graph);
        new RealtimeReads(history, evidence, nodes, transactions, graph, components).check();
        return report(Rule.READ_CYCLE, true, graph, components, reads, new BitSet());
    }

    /** Returns the edges between transactions whose records follow each other. */
    private IntColumn writes() {
        IntColumn edges = new IntColumn();
        for (int partition = 0; partition < order.partitions(); partition++) {
            int last = NONE;
            for (int rank = order.start(partition); rank < order.end(partition); rank++) {
                int node = writer(order.record(rank));
                if (node != NONE && last != NONE)
                    addEdge(edges, last, node);
                last = node == NONE ? last : node;
            }
        }
        return edges;
    }

    private int writer(int record) {
        int sender = records.sender(record);
        return sender == RecordTable.NONE ? NONE : nodes[sender];
    }

    /**
     * Returns the edges from writers to transactions that have read their records.
     *
     * @param isHighestOnly whether only the last record counts that was read of a partition, with the last transaction
     *     that has written up to there: the edges between writers imply the others
     */
    private IntColumn reads(boolean isHighestOnly) {
        IntColumn edges = new IntColumn();
        int[] lastWriters = isHighestOnly ? lastWriters() : new int[0];
        history.reads().forEach((operation, partition, from, to) -> {
            int reader = nodes[operation];
            if (reader == NONE || from == to || history.isDeleted(partition)
                    || !operations.client(operation).isReadCommitted())
                return;
            if (isHighestOnly) {
                int rank = order.rank(history.reads().record(to - 1));
                if (rank != RecordOrder.NONE && lastWriters[rank] != NONE)
                    addEdge(edges, lastWriters[rank], reader);
                return;
            }
            for (int i = from; i < to; i++) {
                int writer = writer(history.reads().record(i));
                if (writer != NONE)
                    addEdge(edges, writer, reader);
            }
        });
        return edges;
    }

    /** Returns for each rank the last transaction that has written up to there. */
    private int[] lastWriters() {
        int[] writers = new int[order.size()];
        for (int partition = 0; partition < order.partitions(); partition++) {
            int last = NONE;
            for (int rank = order.start(partition); rank < order.end(partition); rank++) {
                int node = writer(order.record(rank));
                last = node == NONE ? last : node;
                writers[rank] = last;
            }
        }
        return writers;
    }

    private static void addEdge(IntColumn edges, int from, int to) {
        int size = edges.size();
        boolean isRepeated = size > 0 && edges.get(size - 2) == from && edges.get(size - 1) == to;
        if (from == to || isRepeated)
            return;
        edges.add(from);
        edges.add(to);
    }

    /**
     * Reports each component of the graph that has one of certain edges within it, with a cycle through this edge.
     *
     * @param except nodes whose components were reported before
     * @return a node of each reported component
     */
    private BitSet report(Rule rule, boolean isFault, DirectedGraph graph, StrongComponents components,
            IntColumn through, BitSet except) {
        BitSet reported = new BitSet();
        except.stream().forEach(each -> reported.set(components.component(each)));
        BitSet found = new BitSet();
        for (int i = 0; i < through.size(); i += 2) {
            int from = through.get(i);
            int to = through.get(i + 1);
            if (!components.areTogether(from, to) || reported.get(components.component(from)))
                continue;
            reported.set(components.component(from));
            found.set(from);
            int[] cycle = evidence.log().keepsNext(rule, isFault) ? graph.path(to, from, components)
                    : new int[0];
            report(rule, isFault, cycle);
        }
        return found;
    }

    private void report(Rule rule, boolean isFault, int[] cycle) {
        List<Integer> proof = Arrays.stream(cycle).limit(MAX_PROOF).mapToObj(transactions::get).toList();
        evidence.log().add(rule, isFault, () -> "several partitions", () -> cycle.length
                + " transactions depend on each other in a cycle: "
                + proof.stream().map(evidence::client).distinct().collect(Collectors.joining(", "))
                + ".",
                () -> proof.stream().map(operations::id).toList());
    }
}
