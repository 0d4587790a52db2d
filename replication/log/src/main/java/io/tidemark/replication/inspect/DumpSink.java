package io.tidemark.replication.inspect;

import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.RecordBatch;
import java.nio.file.Path;

/** Receives the content that a {@link LogDump} reads, in the order of the files; on the thread that dumps. */
public interface DumpSink {
    /**
     * Receives a batch. The view is valid until the method returns; only the header is guaranteed to be in its buffer.
     *
     * @param position the batch's position in the file
     * @param isIntact whether its checksum is correct
     */
    void batch(Path file, int position, RecordBatch batch, boolean isIntact);

    /** Receives a record of the previous batch. */
    void record(RecordBatch batch, LogRecord record);

    /** Receives an entry of an offset index. */
    void offsetEntry(Path file, long offset, int position);

    /** Receives an entry of a time index. */
    void timeEntry(Path file, long timestampMs, long offset);

    /** Receives an entry of a transaction index. */
    void aborted(Path file, AbortedTransaction aborted);

    /** Receives the state of a producer from a snapshot. */
    void producer(Path file, ProducerState producer);

    /** Receives a leader epoch and its start offset. */
    void epoch(Path file, int leaderEpoch, long startOffset);

    /** Receives damage: content that cannot be read as what it should be. */
    void damage(Finding finding);

    /** Receives a finding that is not damage. */
    void note(Finding finding);

    /** Whether to continue; called before each batch, record and entry. */
    boolean wantsMore();
}
