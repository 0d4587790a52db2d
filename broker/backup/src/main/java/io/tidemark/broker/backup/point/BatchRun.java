package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Consecutive, checked batches of a log: as many as fill an object, or all up to its end. */
final class BatchRun {
    private final List<ByteBuffer> parts = new ArrayList<>();
    private long baseOffset;
    private long endOffset;
    private int lastEpoch = -1;
    private long firstTimestampMs;
    private long maxTimestampMs;
    private int bytes;
    private boolean hasGaps;

    private BatchRun(long offset) {
        baseOffset = offset;
        endOffset = offset;
    }

    static BatchRun read(CopiedLog log, long offset, int enoughBytes) throws IOException {
        BatchRun run = new BatchRun(offset);
        while (run.endOffset < log.mark().endOffset() && run.bytes < enoughBytes)
            run.add(log.read(run.endOffset), log.mark());
        return run;
    }

    private void add(ByteBuffer batches, CopiedLog.LogMark mark) throws IOException {
        RecordBatch batch = new RecordBatch();
        int whole = FollowerChecks.wholeBatches(batches, batch);
        int at = batches.position();
        do {
            if (at == whole || !follows(batch.wrap(batches, at), mark))
                throw new TransientFailure("The log of %s is damaged at offset %d: run 'tidemark log scrub'."
                        .formatted(mark.id().topicPartition(), endOffset));
            hasGaps |= batch.baseOffset() != endOffset || batch.recordCount() <= batch.lastOffsetDelta();
            baseOffset = Math.min(baseOffset, batch.baseOffset());
            endOffset = batch.nextOffset();
            lastEpoch = Math.max(lastEpoch, batch.leaderEpoch());
            maxTimestampMs = Math.max(maxTimestampMs, batch.maxOrBaseTimestamp());
            if (firstTimestampMs == 0)
                firstTimestampMs = maxTimestampMs;
            bytes += batch.sizeInBytes();
            at += batch.sizeInBytes();
        } while (at < whole && endOffset < mark.endOffset());
        parts.add(batches.limit(at));
    }

    /** Applies the checks of a follower, which the batch must pass in a restore. */
    private boolean follows(RecordBatch batch, CopiedLog.LogMark mark) {
        return batch.magic() == RecordBatch.MAGIC && batch.isIntact()
                && (bytes == 0 || batch.baseOffset() >= endOffset)
                && batch.nextOffset() > endOffset && batch.nextOffset() <= mark.endOffset()
                && !batch.hasInvalidLeaderEpoch() && batch.leaderEpoch() <= mark.leaderEpoch()
                && (batch.leaderEpoch() < 0 || batch.leaderEpoch() >= lastEpoch);
    }

    List<ByteBuffer> parts() {
        return parts;
    }

    int bytes() {
        return bytes;
    }

    /** Whether its records are not exactly those of all offsets from the requested one on. */
    boolean hasGaps() {
        return hasGaps;
    }

    LogExtent.Builder toExtent(LogExtent.Layout layout, BlockAddress block) {
        return LogExtent.newBuilder().setBaseOffset(baseOffset).setEndOffset(endOffset)
                .setLastEpoch(lastEpoch).setFirstTimestampMs(firstTimestampMs)
                .setMaxTimestampMs(maxTimestampMs)
                .setBytes(bytes).setLayout(layout).setBlock(block);
    }
}
