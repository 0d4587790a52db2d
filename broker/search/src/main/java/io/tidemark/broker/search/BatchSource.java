package io.tidemark.broker.search;

import io.tidemark.replication.producer.AbortedTransaction;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads the batches of one topic. Blocks. */
@FunctionalInterface
interface BatchSource {
    sealed interface Piece {}

    /** At least one whole batch; the last may be partial. Valid until the next read. */
    record ReadBatches(ByteBuffer bytes, List<AbortedTransaction> aborted) implements Piece {}

    /** The offsets up to {@code to} cannot be read. */
    record Unreadable(long to, String reason) implements Piece {}

    /** Nothing can be read at the moment. */
    record Obstacle(String reason) implements Piece {}

    Piece read(int partition, long offset);
}
