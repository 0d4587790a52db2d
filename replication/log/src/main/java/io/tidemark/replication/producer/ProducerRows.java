package io.tidemark.replication.producer;

/**
 * The memory of a log's producer states. Most producers in a large table are short-lived ones with a single batch, so a
 * producer gets the second and the third kind of row only when it needs them. {@link ProducerState} has their layout.
 *
 * @param producers one row for each producer, with its newest batch
 * @param histories the earlier batches of those that have had more than one
 * @param transactions the fields of those that have had a transaction or a marker
 */
record ProducerRows(LongRows producers, LongRows histories, LongRows transactions) {
    ProducerRows() {
        this(new LongRows(ProducerState.PRODUCER_LONGS), new LongRows(ProducerState.HISTORY_LONGS),
                new LongRows(ProducerState.TRANSACTION_LONGS));
    }

    /** As {@link LongRows#copy}. */
    ProducerRows copy() {
        return new ProducerRows(producers.copy(), histories.copy(), transactions.copy());
    }

    long producerId(int row) {
        return producers.page(row)[producers.start(row) + ProducerState.ID];
    }

    long sizeInBytes() {
        return producers.sizeInBytes() + histories.sizeInBytes() + transactions.sizeInBytes();
    }
}
