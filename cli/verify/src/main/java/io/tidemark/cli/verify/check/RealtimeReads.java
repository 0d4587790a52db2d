package io.tidemark.cli.verify.check;

/**
 * Finds reads of committed records that ended before something began on which the record depends: a transaction has
 * read it, and then written the record. The reader has then seen a transaction that had not committed yet. As all
 * clocks are one, the order of the operations of one client is a part of this order.
 */
final class RealtimeReads implements ReadTable.Visitor {
    private final RunHistory history;
    private final OperationTable operations;
    private final Evidence evidence;

    /** For each operation the node of its transaction, or a negative number. */
    private final int[] nodes;

    /** For each node the operation that began last among those on which it depends, itself included. */
    private final int[] latest;

    /**
     * @param transactions the operations of the nodes
     * @param reads edges from writers to their readers
     * @param components the components of {@code reads}
     */
    RealtimeReads(RunHistory history, Evidence evidence, int[] nodes, IntColumn transactions,
            DirectedGraph reads,
            StrongComponents components) {
        this.history = history;
        this.operations = history.operations();
        this.evidence = evidence;
        this.nodes = nodes;
        latest = new int[transactions.size()];
        for (int node = 0; node < latest.length; node++)
            latest[node] = transactions.get(node);
        history.reads().forEach(this::followSends);
        for (int place = 0; place < latest.length; place++) {
            int writer = components.inOrder(place);
            for (int edge = reads.firstEdge(writer); edge < reads.firstEdge(writer + 1); edge++) {
                follow(latest[writer], reads.target(edge));
            }
        }
    }

    /** Single records are not in the graph, as nothing can precede them. */
    private void followSends(int operation, int partition, int from, int to) {
        if (nodes[operation] < 0 || !operations.client(operation).isReadCommitted())
            return;
        for (int i = from; i < to; i++) {
            int sender = history.records().sender(history.reads().record(i));
            if (sender != RecordTable.NONE && nodes[sender] < 0)
                follow(sender, nodes[operation]);
        }
    }

    private void follow(int cause, int node) {
        if (operations.begunAt(cause) > operations.begunAt(latest[node]))
            latest[node] = cause;
    }

    void check() {
        history.reads().forEach(this);
    }

    @Override
    public void read(int operation, int partition, int from, int to) {
        if (!operations.client(operation).isReadCommitted())
            return;
        for (int i = from; i < to; i++) {
            int record = history.reads().record(i);
            int sender = history.records().sender(record);
            if (sender == RecordTable.NONE || sender == operation)
                continue;
            int cause = nodes[sender] < 0 ? sender : latest[nodes[sender]];
            if (operations.begunAt(cause) > operations.endedAt(operation)) {
                report(operation, partition, record, cause);
                return;
            }
        }
    }

    private void report(int operation, int partition, int record, int cause) {
        evidence.add(Rule.READ_CYCLE_REALTIME, true, partition,
                () -> evidence.client(operation) + " has read "
                        + evidence.describe(record) + " before an operation of " + evidence.client(cause)
                        + " began on which the record depends.",
                cause, history.records().sender(record), operation);
    }
}
