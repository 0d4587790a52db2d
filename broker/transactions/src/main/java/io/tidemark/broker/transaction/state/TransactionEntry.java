package io.tidemark.broker.transaction.state;

/** How {@link TransactionsState} keeps a {@link StoredTransaction}. Most ids are idle, and take one small object. */
sealed interface TransactionEntry {
    /** Returns the smallest entry that has all fields of a state. */
    static TransactionEntry of(StoredTransaction stored) {
        StoredProducer producer = stored.producer();
        boolean isIdle = !stored.state().isOpen() && stored.partitions().isEmpty()
                && producer.previousId() == StoredProducer.NO_ID && producer.nextId() == StoredProducer.NO_ID;
        return isIdle
                ? new Idle(producer.id(), producer.epoch(), producer.epochBefore(), stored.timeoutMs(),
                        stored.version(), stored.state().number(), stored.startMs(), stored.updatedMs())
                : new Full(stored);
    }

    StoredTransaction stored();

    /** Estimates the heap of the entry, without its id. */
    long sizeInBytes();

    /** An id without a transaction in progress, which still has its first producer id. */
    record Idle(long producerId, short epoch, short epochBefore, int timeoutMs, short version, byte state,
            long startMs, long updatedMs) implements TransactionEntry {
        static final int BYTES = 48;

        @Override
        public StoredTransaction stored() {
            return new StoredTransaction(
                    new StoredProducer(producerId, epoch, epochBefore, StoredProducer.NO_ID,
                            StoredProducer.NO_ID),
                    timeoutMs, version, TransactionState.of(state), StoredTransaction.NO_PARTITIONS, startMs,
                    updatedMs);
        }

        @Override
        public long sizeInBytes() {
            return BYTES;
        }
    }

    /** Any other id. */
    record Full(StoredTransaction stored) implements TransactionEntry {
        private static final int BYTES = 104;

        /** The node in the map of open transactions, and the set of partitions. */
        private static final int OPEN_BYTES = 64;

        /** A node of that set, the partition, and the name of its topic. */
        private static final int PARTITION_BYTES = 112;

        @Override
        public long sizeInBytes() {
            return BYTES + (stored.state().isOpen() ? OPEN_BYTES : 0)
                    + (long) stored.partitions().size() * PARTITION_BYTES;
        }
    }
}
