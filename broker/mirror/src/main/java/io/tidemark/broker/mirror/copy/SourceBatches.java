package io.tidemark.broker.mirror.copy;

import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;

/** The whole batches that a fetch has returned for one partition, up to the source's high watermark. */
final class SourceBatches {
    private final ByteBuffer bytes;
    private final long logStartOffset;
    private final long highWatermark;
    private final RecordBatch batch = new RecordBatch();
    private final boolean isUnreadable;

    /** Takes the batches before the first one that is partial or malformed. The log verifies their checksums. */
    SourceBatches(ByteBuffer records, long logStartOffset, long highWatermark) {
        this.bytes = records.slice();
        this.logStartOffset = logStartOffset;
        this.highWatermark = highWatermark;
        int whole = FollowerChecks.wholeBatches(bytes, batch);
        int end = 0;
        while (end < whole && isWellFormed(end)
                && batch.wrap(bytes, end).baseOffset() < highWatermark - batch.lastOffsetDelta())
            end += batch.sizeInBytes();
        isUnreadable = bytes.limit() > RecordBatch.MAGIC_AT && !isWellFormed(0);
        bytes.limit(end);
    }

    /** Returns these ends with one batch without records, which covers the offsets up to the high watermark. */
    SourceBatches withEmptyBatch(long baseOffset, int leaderEpoch) {
        long lastOffset = baseOffset + Math.min(highWatermark - 1 - baseOffset, Integer.MAX_VALUE - 1);
        return new SourceBatches(RecordBatch.withoutRecords(baseOffset, lastOffset, leaderEpoch),
                logStartOffset, highWatermark);
    }

    private boolean isWellFormed(int at) {
        return bytes.get(at + RecordBatch.MAGIC_AT) == RecordBatch.MAGIC && bytes.getLong(at) >= 0
                && bytes.getInt(at + RecordBatch.LENGTH_AT) >= RecordBatch.HEADER_BYTES
                        - RecordBatch.LENGTH_PREFIX_BYTES;
    }

    long logStartOffset() {
        return logStartOffset;
    }

    long highWatermark() {
        return highWatermark;
    }

    /** Returns whether the records begin with something other than a batch of format 2. */
    boolean isUnreadable() {
        return isUnreadable;
    }

    boolean isEmpty() {
        return !bytes.hasRemaining();
    }

    ByteBuffer bytes() {
        return bytes.duplicate();
    }

    /** Returns a view that is valid until the next call of this object. */
    RecordBatch first() {
        return batch.wrap(bytes, bytes.position());
    }

    /** Returns the offset after the last batch; 0 if there is none. */
    long nextOffset() {
        long next = 0;
        for (int at = bytes.position(); at < bytes.limit(); at += batch.sizeInBytes())
            next = batch.wrap(bytes, at).nextOffset();
        return next;
    }

    /** Drops the batches that end below an offset. */
    void skipBelow(long offset) {
        while (!isEmpty() && first().lastOffset() < offset)
            bytes.position(bytes.position() + batch.sizeInBytes());
    }

    /** Returns whether any offset from this one on has no record. */
    boolean hasGapsFrom(long offset) {
        long expected = offset;
        for (int at = bytes.position(); at < bytes.limit(); at += batch.sizeInBytes()) {
            if (batch.wrap(bytes, at).baseOffset() != expected || !isComplete(batch))
                return true;
            expected = batch.nextOffset();
        }
        return false;
    }

    /** Raises each leader epoch that is missing or below its predecessor's, and returns the last one. */
    int makeEpochsAscend(int previous) {
        int epoch = Math.max(0, previous);
        for (int at = bytes.position(); at < bytes.limit(); at += batch.sizeInBytes()) {
            if (batch.wrap(bytes, at).leaderEpoch() < epoch)
                batch.setLeaderEpoch(epoch);
            epoch = batch.leaderEpoch();
        }
        return epoch;
    }

    /** Returns whether the first batch is the one with this header. Compaction may have rewritten either. */
    boolean beginsWith(RecordBatch own) {
        RecordBatch other = first();
        boolean isRewritten = !isComplete(own) || !isComplete(other)
                || own.deleteHorizonMs() != other.deleteHorizonMs();
        return own.baseOffset() == other.baseOffset() && own.lastOffset() == other.lastOffset()
                && own.producerId() == other.producerId() && own.baseSequence() == other.baseSequence()
                && (isRewritten || own.storedCrc() == other.storedCrc());
    }

    private static boolean isComplete(RecordBatch batch) {
        return batch.recordCount() > batch.lastOffsetDelta();
    }
}
