package io.tidemark.broker.api.records;

import io.tidemark.replication.flow.Patience;
import io.tidemark.replication.record.RecordBatch;

/**
 * What producers buffer by default: 2,048 batches of 16 KiB, or of one larger record. They discard those that they could not
 * send within their timeout, so a full buffer must drain sooner.
 */
enum ProducerBuffer {
    /** That of kafka-python 2.0, which stands for all {@linkplain OldProducers old producers}. */
    OLD(30_000),
    /** That of Java's producer. */
    CURRENT(120_000);

    private static final int BATCHES = 2_048;
    private static final int BATCH_BYTES = 16 << 10;

    /** A sixth of the timeout is the grace, and two thirds drain the buffer. The rest is for the round trips. */
    private final long graceMs;
    private final long msPerBatch;

    ProducerBuffer(long timeoutMs) {
        graceMs = timeoutMs / 6;
        msPerBatch = Math.ceilDiv(timeoutMs * 2 / 3, BATCHES);
    }

    /**
     * Returns the patience of a request.
     *
     * @param batch one of its batches; the others are taken to be alike
     */
    Patience patience(RecordBatch batch, int batches) {
        int parts = Math.min(Math.ceilDiv(batch.sizeInBytes(), BATCH_BYTES), batch.recordCount());
        return new Patience(graceMs, msPerBatch * Math.max(1, parts) * batches);
    }
}
