package io.tidemark.replication.compaction;

import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import org.apache.kafka.common.KafkaException;

/**
 * Removes records from batches. Unlike the filter of kafka-clients it holds no record in memory, where a small batch can
 * take gigabytes. Used by one thread at a time.
 *
 * @param deleteHorizonMs the horizon for batches that need one and have none yet (KIP-534)
 */
public record BatchFilter(KeyOffsets newest, long deleteHorizonMs) {
    /** Determines the records that stay. */
    @FunctionalInterface
    public interface RetentionRule {
        /**
         * Called once for each record, in their order.
         *
         * @param isNewest whether the record has a key, and no newer one with that key is known
         */
        boolean retains(long offset, boolean isNewest, boolean hasValue);
    }

    /**
     * Returns what is left of a whole batch: its own bytes, a new batch, or nothing.
     *
     * @param isObsoleteMarker whether it ends a transaction without remaining batches
     * @throws KafkaException if the records cannot be read
     */
    public ByteBuffer filter(RecordBatch batch, boolean isObsoleteMarker, RetentionRule rule) {
        try {
            BitSet retained = new BitSet();
            boolean hasTombstone = batch.recordCount() != 0 && select(batch, rule, retained);
            if (retained.isEmpty())
                return ByteBuffer.allocate(0);
            if ((hasTombstone || isObsoleteMarker) && batch.deleteHorizonMs() == RecordBatch.NO_TIMESTAMP)
                return BatchRewrite.retaining(batch, retained, deleteHorizonMs);
            return retained.cardinality() == batch.recordCount()
                    ? batch.buffer().slice(batch.position(), batch.sizeInBytes())
                    : BatchRewrite.retaining(batch, retained, batch.deleteHorizonMs());
        } catch (IOException | RuntimeException e) {
            throw unreadable(batch, e);
        }
    }

    /** Adds the indexes of the records that stay; returns whether one of them is a tombstone. */
    private boolean select(RecordBatch batch, RetentionRule rule, BitSet retained) throws IOException {
        boolean hasTombstone = false;
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                long offset = batch.baseOffset() + in.offsetDelta();
                boolean isNewest = newest.isNewest(in, offset);
                boolean hasValue = in.number() >= 0;
                in.skipRemaining();
                if (rule.retains(offset, isNewest, hasValue)) {
                    retained.set(i);
                    hasTombstone |= !hasValue;
                }
            }
            in.requireEnd();
        }
        return hasTombstone;
    }

    /** Decompressors throw any exception, and an {@link IOException} would count as a failure of the disk. */
    static KafkaException unreadable(RecordBatch batch, Exception cause) {
        return new KafkaException("at offset " + batch.baseOffset() + ", " + cause.getMessage(), cause);
    }
}
