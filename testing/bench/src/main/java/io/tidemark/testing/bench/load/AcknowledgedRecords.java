package io.tidemark.testing.bench.load;

/** The records of a topic that producers know to be written; consumers and the final check compare with it. */
final class AcknowledgedRecords {
    private final long[] counts;
    private int activeProducers;

    AcknowledgedRecords(int partitions) {
        counts = new long[partitions];
    }

    void add(int partition, int records) {
        counts[partition] += records;
    }

    /** The end offset that the partition must have once no request is in flight. */
    long endOffset(int partition) {
        return counts[partition];
    }

    void producerStarted() {
        activeProducers++;
    }

    void producerFinished() {
        activeProducers--;
    }

    /** Whether no more records are to come. */
    boolean isComplete() {
        return activeProducers == 0;
    }
}
