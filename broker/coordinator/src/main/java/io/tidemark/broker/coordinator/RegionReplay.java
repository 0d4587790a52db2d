package io.tidemark.broker.coordinator;

import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/**
 * Replays the records of one region of a log into a coordinator's state. Used by one thread, which it blocks.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class RegionReplay<S, R> {
    /** A batch cannot be read. It is damaged, or a newer version has written it. */
    static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1L;
        private final int position;
        private final long offset;

        Unreadable(int position, long offset, Exception cause) {
            super(cause.toString(), cause);
            this.position = position;
            this.offset = offset;
        }

        /** The position of the batch in the segment's file. */
        int position() {
            return position;
        }

        /** The offset after the batch before it. */
        long offset() {
            return offset;
        }
    }

    private final LogFormat<S, R> format;
    private final long from;
    private long next;
    private S state;

    /**
     * @param from the first offset to replay
     * @param state the state below it
     */
    RegionReplay(LogFormat<S, R> format, long from, S state) {
        this.format = format;
        this.from = from;
        this.next = from;
        this.state = state;
    }

    /** The offset after the last replayed batch. */
    long nextOffset() {
        return next;
    }

    /** The state below {@link #nextOffset}. */
    S state() {
        return state;
    }

    void run(LogRegion region) throws IOException, Unreadable {
        ByteBuffer bytes = ByteBuffer.allocate(region.bytes());
        region.read(bytes);
        bytes.flip();
        int at = 0;
        try {
            RecordBatch header = new RecordBatch();
            for (MutableRecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
                batch.ensureValid();
                if (batch.isControlBatch())
                    endTransaction(header.wrap(bytes, at));
                else
                    replay(header.wrap(bytes, at));
                at += batch.sizeInBytes();
                next = batch.nextOffset();
            }
            if (next == from)
                throw new IllegalStateException("incomplete batch");
        } catch (IOException | RuntimeException e) {
            // Damage can surface as any runtime exception.
            throw new Unreadable(region.position() + at, next, e);
        }
    }

    private void replay(RecordBatch batch) throws IOException {
        if (batch.recordCount() == 0)
            return;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                replayRecord(batch, in);
                in.skipRemaining();
            }
            in.requireEnd();
        }
    }

    private void replayRecord(RecordBatch batch, RecordInput in) throws IOException {
        BatchMemory.require(in.remaining());
        long offset = batch.baseOffset() + in.offsetDelta();
        ByteBuffer key = in.bytes(in.number());
        R record = offset < from || key == null ? null : format.read(key, in.bytes(in.number()));
        if (record != null)
            state = batch.isTransactional()
                    ? format.replayInTransaction(state, batch.producerId(), record)
                    : format.replay(state, record, offset);
    }

    private void endTransaction(RecordBatch control) {
        TransactionMarker marker = control.hasProducerId() ? TransactionMarker.read(control) : null;
        if (marker != null)
            state = format.endTransaction(state, control.producerId(), !marker.isAbort());
    }
}
