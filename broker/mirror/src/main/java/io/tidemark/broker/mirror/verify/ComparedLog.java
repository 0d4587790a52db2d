package io.tidemark.broker.mirror.verify;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;

/** One side of a comparison, as its leader serves it to a {@code read_committed} consumer. Blocks; owned by one thread. */
public interface ComparedLog extends AutoCloseable {
    /** The offsets of a log. The last stable offset is read no later than the high watermark. */
    record LogEnds(long logStartOffset, long lastStableOffset, long highWatermark) {}

    /** The result of a read. */
    sealed interface LogPiece {}

    /** Batches on the heap, of which the last may be partial. None if the leader has had none ready. */
    record ServedBatches(ByteBuffer bytes, List<AbortedTransaction> aborted) implements LogPiece {}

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
