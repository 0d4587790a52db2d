package io.tidemark.cli.verify.check;

/**
 * Finds readers that miss a record that others have read, and readers that go back. Members of groups may do both
 * between two operations, when their group gives partitions to others.
 */
final class PollOrder extends RecordCheck implements ReaderPositions.Visitor {
    /** How many records before a rank were read by anybody. */
    private final int[] visible;

    /** How many of them readers of committed records must see. */
    private final int[] committed;

    PollOrder(Input input) {
        super(input);
        visible = new int[order.size() + 1];
        committed = new int[order.size() + 1];
        for (int rank = 0; rank < order.size(); rank++) {
            int record = order.record(rank);
            boolean stays = !records.is(record, RecordTable.SUPERSEDED);
            boolean isCommitted = stays && outcomes.isCommitted(record) && outcomes.isRead(record, true);
            visible[rank + 1] = visible[rank] + (stays && outcomes.isRead(record, false) ? 1 : 0);
            committed[rank + 1] = committed[rank] + (isCommitted ? 1 : 0);
        }
    }

    void check() {
        ReaderPositions.forEach(history, order, this);
    }

    @Override
    public void read(int operation, int previous, int partition, int expected, int rank) {
        if (rank == expected)
            return;
        boolean isInternal = operation == previous;
        boolean isFault = isInternal
                || !history.subscribers().get(operations.clientIndex(operation));
        if (rank < expected) {
            evidence.add(isInternal ? Rule.INTERNAL_NONMONOTONIC_POLL : Rule.NONMONOTONIC_POLL, isFault,
                    partition,
                    () -> evidence.client(operation) + " has read " + evidence.describe(order.record(rank))
                            + " after it had been past it.",
                    previous, operation);
            return;
        }
        int[] counts = operations.client(operation).isReadCommitted() ? committed : visible;
        if (counts[rank] > counts[expected])
            evidence.add(isInternal ? Rule.INTERNAL_POLL_SKIP : Rule.POLL_SKIP, isFault, partition,
                    () -> describeSkip(operation, counts, expected, rank), previous, operation,
                    records.firstReader(order.record(firstSkipped(counts, expected))));
    }

    private String describeSkip(int operation, int[] counts, int expected, int rank) {
        return evidence.client(operation) + " has not read "
                + evidence.describe(order.record(firstSkipped(counts, expected))) + ", but "
                + evidence.describe(order.record(rank)) + " after it.";
    }

    /** Returns the first rank from {@code expected} on whose record counts. */
    private static int firstSkipped(int[] counts, int expected) {
        int low = expected;
        int high = counts.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (counts[middle + 1] > counts[expected])
                high = middle;
            else
                low = middle + 1;
        }
        return low;
    }
}
