package io.tidemark.replication.repair;

import io.tidemark.replication.producer.TransactionMarker;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Passes on the committed batches of a log that is read in order, by its markers alone: those of a transaction wait
 * for its marker. Used by one thread at a time.
 */
final class CommittedBatches {
    /** The most bytes that wait for their markers. */
    static final int MAX_WAITING_BYTES = 32 << 20;

    /** Receives batches, each wholly in its buffer. */
    interface Receiver {
        void accept(RecordBatch batch) throws IOException;
    }

    private final Receiver receiver;
    private final Map<Long, List<ByteBuffer>> waiting = new HashMap<>();
    private long waitingBytes;

    CommittedBatches(Receiver receiver) {
        this.receiver = receiver;
    }

    /** Whether a transaction is open. */
    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /** Takes the next batch. */
    void add(RecordBatch batch) throws IOException {
        if (batch.recordCount() == 0)
            return;
        if (batch.isControl())
            end(batch);
        else if (batch.isTransactional())
            hold(batch);
        else
            receiver.accept(batch);
    }

    private void hold(RecordBatch batch) {
        int size = batch.sizeInBytes();
        waitingBytes += size;
        if (waitingBytes > MAX_WAITING_BYTES)
            throw new UnusableCopyException("open transactions exceed " + MAX_WAITING_BYTES + " bytes");
        waiting.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>())
                .add(ByteBuffer.allocate(size).put(0, batch.buffer(), batch.position(), size));
    }

    private void end(RecordBatch control) throws IOException {
        TransactionMarker marker = TransactionMarker.read(control);
        List<ByteBuffer> ended = marker == null ? null : waiting.remove(control.producerId());
        if (marker == null || ended == null)
            return;
        waitingBytes -= ended.stream().mapToLong(ByteBuffer::capacity).sum();
        if (!marker.isAbort())
            pass(ended);
    }

    /** Passes on the batches of the open transactions as if these were committed. */
    void commitAll() throws IOException {
        for (List<ByteBuffer> each : waiting.values()) pass(each);
        waiting.clear();
        waitingBytes = 0;
    }

    private void pass(List<ByteBuffer> batches) throws IOException {
        for (ByteBuffer each : batches) receiver.accept(new RecordBatch().wrap(each, 0));
    }
}
