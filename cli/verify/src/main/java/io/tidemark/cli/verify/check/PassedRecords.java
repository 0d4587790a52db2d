package io.tidemark.cli.verify.check;

/** Finds out which records readers went past without reading them. */
final class PassedRecords {
    private final RunHistory history;
    private final RecordOrder order;

    /** How many readers went past the record of a rank. */
    private final int[] passes;

    /** How many of them read only what is committed. */
    private final int[] committedPasses;

    PassedRecords(RunHistory history, RecordOrder order) {
        this.history = history;
        this.order = order;
        passes = new int[order.size() + 1];
        committedPasses = new int[order.size() + 1];
        ReaderPositions.forEach(history, order, (operation, _, _, expected, rank) -> {
            if (rank <= expected)
                return;
            add(passes, expected, rank);
            if (history.operations().client(operation).isReadCommitted())
                add(committedPasses, expected, rank);
        });
        for (int rank = 1; rank < passes.length; rank++) {
            passes[rank] += passes[rank - 1];
            committedPasses[rank] += committedPasses[rank - 1];
        }
    }

    /** Counts a pass over some ranks, as the difference to the rank before each. */
    private static void add(int[] differences, int from, int to) {
        differences[from]++;
        differences[to]--;
    }

    /** @param isReadCommitted whether only readers of committed records count */
    boolean isPassed(int rank, boolean isReadCommitted) {
        return (isReadCommitted ? committedPasses : passes)[rank] > 0;
    }

    /** Returns an operation that went past a rank. Reads the whole history. */
    int findPassing(int passed, boolean isReadCommitted) {
        int[] found = {RecordTable.NONE};
        ReaderPositions.forEach(history, order, (operation, _, _, expected, rank) -> {
            if (found[0] == RecordTable.NONE && expected <= passed && passed < rank
                    && (!isReadCommitted || history.operations().client(operation).isReadCommitted()))
                found[0] = operation;
        });
        return found[0];
    }
}
