package io.tidemark.cli.verify.history;

import java.util.List;

/** One access to a partition within an operation, in the order of the program. */
public sealed interface OperationStep {
    /** The offset of a record whose place is not known. */
    long UNKNOWN_OFFSET = -1;

    /** The partition of a step that is about a whole topic. */
    int ALL_PARTITIONS = -1;

    String topic();

    int partition();

    /**
     * A record that was sent.
     *
     * @param value the record's number, which no other record of the run has
     * @param offset where the server put it, or {@link #UNKNOWN_OFFSET}
     */
    record Sent(String topic, int partition, long value, long offset) implements OperationStep {}

    /** Records that were read, in their order. */
    record Polled(String topic, int partition, List<ReadRecordValue> records) implements OperationStep {}

    /** A record that was read: its offset, and its number. */
    record ReadRecordValue(long offset, long value) {}

    /**
     * A position in a partition: where a client begins to read, or the committed offset.
     *
     * @param offset the offset of the next record to read
     */
    record Position(String topic, int partition, long offset) implements OperationStep {}

    /**
     * A topic that is created, deleted or changed, or that exists.
     *
     * @param partitions the number of its partitions, or 0 if it does not matter
     */
    record Topic(String topic, int partitions) implements OperationStep {
        @Override
        public int partition() {
            return ALL_PARTITIONS;
        }
    }
}
