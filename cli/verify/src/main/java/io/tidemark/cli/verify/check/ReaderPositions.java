package io.tidemark.cli.verify.check;

import io.tidemark.cli.verify.history.OperationKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Follows each reader through its partitions, and compares each record with the one that comes next in the log. */
final class ReaderPositions implements ReadTable.Visitor {
    /** Receives each record that was read, if it is known where its reader stood before. */
    interface Visitor {
        /**
         * An operation has read a record.
         *
         * @param previous the operation that has brought the reader to its position
         * @param expected the rank of the next record
         * @param rank the rank of the record that was read
         */
        void read(int operation, int previous, int partition, int expected, int rank);
    }

    /** Where a reader stands in a partition. */
    private record Position(int operation, int expected) {}

    private final RunHistory history;
    private final RecordOrder order;
    private final Visitor visitor;
    private final List<Map<Integer, Position>> clients = new ArrayList<>();

    private ReaderPositions(RunHistory history, RecordOrder order, Visitor visitor) {
        this.history = history;
        this.order = order;
        this.visitor = visitor;
        for (int i = 0; i < history.operations().clients(); i++)
            clients.add(new HashMap<>());
    }

    static void forEach(RunHistory history, RecordOrder order, Visitor visitor) {
        history.reads().forEach(new ReaderPositions(history, order, visitor));
    }

    @Override
    public void position(int operation, int partition, long offset) {
        Map<Integer, Position> positions = clients.get(history.operations().clientIndex(operation));
        if (partition == ReadTable.ALL)
            positions.clear();
        else if (offset < 0)
            positions.remove(partition);
        else
            positions.put(partition, new Position(operation, order.ceiling(partition, offset)));
    }

    @Override
    public void read(int operation, int partition, int from, int to) {
        Map<Integer, Position> positions = clients.get(history.operations().clientIndex(operation));
        Position position = positions.get(partition);
        if (isFinalRead(operation, position))
            position = new Position(operation, order.start(partition));
        int previous = position == null ? RecordTable.NONE : position.operation;
        int expected = position == null ? RecordOrder.NONE : position.expected;
        for (int i = from; i < to; i++) {
            int rank = order.rankOfPlace(history.reads().record(i));
            if (rank == RecordOrder.NONE)
                continue;
            if (expected != RecordOrder.NONE)
                visitor.read(operation, previous, partition, expected, rank);
            expected = rank + 1;
            previous = operation;
        }
        if (expected != RecordOrder.NONE)
            positions.put(partition, new Position(previous, expected));
    }

    /** A final read begins with the first record of the partition. */
    private boolean isFinalRead(int operation, @Nullable Position position) {
        return history.operations().kind(operation) == OperationKind.FINAL_READ
                && (position == null || position.operation != operation);
    }
}
