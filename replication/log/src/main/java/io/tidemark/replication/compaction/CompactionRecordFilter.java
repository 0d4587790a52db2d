package io.tidemark.replication.compaction;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.producer.ProducerTable;
import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;

/**
 * Determines the records that compaction retains. Removes a record if its key has a newer one, if its transaction was
 * aborted, or if it is a tombstone whose retention has expired. Removes a batch with its last record, unless its header
 * is still needed: for the end offset of a segment, or for a producer's last sequence number. Used by one thread at a
 * time.
 */
final class CompactionRecordFilter {
    /** The last batch of each producer; created on the log's thread. */
    static final class LastProducerBatches {
        private final ProducerTable producers;
        private final long lastOffset;

        /**
         * Copies the current state.
         *
         * @param lastOffset an offset whose record is kept, since readers can reach it and would wait for it forever;
         *     -1 if it is not compacted
         */
        LastProducerBatches(PartitionLog log, long lastOffset) {
            this.lastOffset = lastOffset;
            this.producers = log.copyOfProducers();
        }

        /** Whether a producer's state could not be restored without the batch. */
        boolean isAt(RecordBatch batch) {
            ProducerState state = batch.hasProducerId() ? producers.seek(batch.producerId()) : null;
            if (state == null || state.producerEpoch() != batch.producerEpoch())
                return false;
            return state.lastOffset() == ProducerState.NO_OFFSET ? batch.isControl()
                    : state.lastOffset() == batch.lastOffset();
        }
    }

    private final BatchFilter records;
    private final CleanedTransactionMetadata metadata;
    private final LastProducerBatches lastProducerBatches;
    private final long cleanedUpTo;
    private final long nowMs;

    /** Whether the values that tombstones delete may still be in remote storage, where both are removed in the end. */
    private final boolean keepsTombstones;
    private boolean keepsHeader;
    private boolean isObsoleteMarker;
    private boolean dropsAll;
    private boolean areTombstonesDue;
    private long nextDueMs = Long.MAX_VALUE;

    /**
     * @param cleanedUpTo the offset up to which an earlier compaction has come: markers are deleted only below it,
     *     because recovery assumes that transactions from there have ended
     * @param config the log's configuration
     */
    CompactionRecordFilter(KeyOffsets newest, CleanedTransactionMetadata metadata,
            LastProducerBatches lastProducerBatches, long cleanedUpTo, long nowMs, LogConfig config) {
        this.keepsTombstones = config.tiering().isOn();
        this.records = new BatchFilter(newest, nowMs + config.compaction().deleteRetentionMs());
        this.metadata = metadata;
        this.lastProducerBatches = lastProducerBatches;
        this.cleanedUpTo = cleanedUpTo;
        this.nowMs = nowMs;
    }

    /**
     * Prepares the filter for the next batch of the log, which is then filtered or copied.
     *
     * @param isEnd whether the batch is retained in any case, if necessary without records
     */
    void prepare(RecordBatch batch, boolean isEnd) {
        boolean isMarker = batch.isControl();
        boolean isObsolete = isMarker ? metadata.isObsoleteMarker(batch) : metadata.isAborted(batch);
        long horizonMs = batch.deleteHorizonMs();
        areTombstonesDue = horizonMs != RecordBatch.NO_TIMESTAMP && nowMs >= horizonMs;
        boolean isMarkerExpired = areTombstonesDue || batch.recordCount() == 0;
        boolean mayBeDeleted = !isMarker || (isMarkerExpired && batch.lastOffset() < cleanedUpTo);
        dropsAll = isObsolete && mayBeDeleted;
        keepsHeader = isEnd || lastProducerBatches.isAt(batch);
        isObsoleteMarker = isMarker && isObsolete;
    }

    /** Records the delete horizon of a batch that is retained. */
    void onRetained(RecordBatch batch) {
        long horizonMs = batch.deleteHorizonMs();
        if (horizonMs > nowMs)
            nextDueMs = Math.min(nextDueMs, horizonMs);
    }

    /**
     * The time at which the first of the retained tombstones may be deleted; {@link Long#MAX_VALUE} if there are none.
     */
    long nextDueMs() {
        return nextDueMs;
    }

    /** Returns what is left of the prepared batch, possibly nothing. */
    ByteBuffer filter(RecordBatch batch) {
        if (dropsAll && !keepsHeader)
            return ByteBuffer.allocate(0);
        ByteBuffer left = records.filter(batch, isObsoleteMarker,
                (offset, isNewest, hasValue) -> retains(batch, offset, isNewest, hasValue));
        return keepsHeader && !left.hasRemaining() ? BatchRewrite.emptied(batch) : left;
    }

    private boolean retains(RecordBatch batch, long offset, boolean isNewest, boolean hasValue) {
        if (offset == lastProducerBatches.lastOffset)
            return true;
        if (dropsAll)
            return false;
        if (batch.isControl())
            return true;
        return isNewest && (hasValue || !areTombstonesDue || keepsTombstones);
    }
}
