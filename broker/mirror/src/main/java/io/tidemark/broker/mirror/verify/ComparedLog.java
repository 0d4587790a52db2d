package io.tidemark.broker.mirror.verify;

import io.tidemark.replication.cursor.BatchCursor;
import java.io.IOException;
import java.nio.ByteBuffer;

/** One side of a comparison, as its leader serves it to a {@code read_committed} consumer. Blocks; owned by one thread. */
public interface ComparedLog extends AutoCloseable {
    /** The offsets of a log. The last stable offset is read no later than the high watermark. */
    record LogEnds(long logStartOffset, long lastStableOffset, long highWatermark) {}

    /** The result of a read. */
    sealed interface LogPiece {}

    /** Batches on the heap, of which the last may be partial. None if the leader has had none ready. */
    record ServedBatches(BatchCursor batches) implements LogPiece {
        public static ServedBatches none() {
            return new ServedBatches(BatchCursor.of(ByteBuffer.allocate(0)));
        }
    }

    /** The log begins after the offset. */
    record DeletedBelow(long logStartOffset) implements LogPiece {}

    /** The log has no batch from the offset up to this one. */
    record EmptyBelow(long offset) implements LogPiece {}

    LogEnds ends() throws IOException;

    LogPiece read(long offset) throws IOException;

    /** Lets time pass before a read is repeated. */
    void pause(long ms) throws IOException;

    @Override
    default void close() {}
}
