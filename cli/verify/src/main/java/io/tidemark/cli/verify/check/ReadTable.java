package io.tidemark.cli.verify.check;

/**
 * What the clients have read, and from where on, in the order in which the operations ended: 4 bytes for each record
 * that was read, and 16 for each step.
 */
final class ReadTable {
    /** The partition of a step that concerns all partitions of a client. */
    static final int ALL = -1;

    private final IntColumn operations = new IntColumn();
    private final IntColumn partitions = new IntColumn();

    /**
     * For a step that read records the number of records read until then; for others the position, as {@code -2 -
     * offset}.
     */
    private final LongColumn ends = new LongColumn();
    private final IntColumn records = new IntColumn();

    /** Receives the steps in their order. */
    interface Visitor {
        /** An operation has read the records from {@code from} up to but not including {@code to}. */
        void read(int operation, int partition, int from, int to);

        /** The next record is the one at an offset; with a negative offset it can be any. */
        default void position(int operation, int partition, long offset) {}
    }

    void addRecord(int record) {
        records.add(record);
    }

    /** Ends a step that has read the records added since the last one. */
    void endRead(int operation, int partition) {
        add(operation, partition, records.size());
    }

    void addPosition(int operation, int partition, long offset) {
        add(operation, partition, -2 - Math.max(-1, offset));
    }

    private void add(int operation, int partition, long end) {
        operations.add(operation);
        partitions.add(partition);
        ends.add(end);
    }

    /** The number of records that were read, each time counted. */
    int size() {
        return records.size();
    }

    /** Returns the record that was read at an index. */
    int record(int index) {
        return records.get(index);
    }

    void forEach(Visitor visitor) {
        int from = 0;
        for (int i = 0; i < operations.size(); i++) {
            long end = ends.get(i);
            if (end < 0) {
                visitor.position(operations.get(i), partitions.get(i), -2 - end);
                continue;
            }
            visitor.read(operations.get(i), partitions.get(i), from, (int) end);
            from = (int) end;
        }
    }
}
