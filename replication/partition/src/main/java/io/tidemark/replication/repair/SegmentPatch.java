package io.tidemark.replication.repair;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes the batches of another replica over a damaged range of a segment, in place. It writes into damaged bytes only,
 * so after a crash in between the rest of the range is still damaged, and everything else is as before. Used by one
 * thread at a time; blocks.
 */
public final class SegmentPatch implements AutoCloseable {
    /** What a response has led to. */
    public enum Result {
        /** The next batches are needed, from {@link #nextOffset} on. */
        INCOMPLETE,
        /** The range is restored and on disk. */
        RESTORED,
        /** The other replica has no records there either, and no byte is damaged. */
        NOTHING_MISSING,
        /** The other replica's batches have another size, because one of the two logs is compacted further. */
        OTHER_SIZE,
        /** The other replica has the same batch, so that it was wrong to take it for damaged. */
        SAME,
        /** The other replica's batches are damaged, or do not join those around the range. */
        BAD_COPY
    }

    private final Expected expected;
    private final ByteBuffer window;
    private final RecordBatch batch = new RecordBatch();
    private DamagedRange range;
    private @Nullable DiskFile file;
    private int position;
    private long next;
    private long modifiedMs;
    private boolean hasWritten;
    private boolean hasTransactions;

    /** @param window memory for {@link BatchScanner#WHOLE_WINDOW_BYTES} */
    public SegmentPatch(Expected expected, DamagedRange range, ByteBuffer window) {
        this.expected = expected;
        this.range = range;
        this.window = window;
        this.position = range.position();
        this.next = range.firstOffset();
    }

    /** The first offset that is still missing. */
    public long nextOffset() {
        return next;
    }

    /** The base offset of the intact batch after the range. */
    public long endOffset() {
        return range.endOffset();
    }

    /** Returns what is left of the range. */
    public DamagedRange remaining() {
        return new DamagedRange(position, next, range.endPosition(), range.endOffset(), range.reason());
    }

    /** Whether a restored batch belongs to a transaction. */
    public boolean hasTransactions() {
        return hasTransactions;
    }

    /**
     * Returns whether batches are those that the rest of the range had: they fill it, and each one still finds its
     * checksum or the bytes that this covers in its place.
     */
    boolean recognizes(ByteBuffer records) {
        if (records.remaining() != range.endPosition() - position)
            return false;
        try {
            ByteBuffer own = ByteBuffer.allocate(records.remaining());
            ByteBuffer copy = records.slice();
            if (open().read(own, position) < own.capacity())
                return false;
            int checksumAt = RecordBatch.ATTRIBUTES_AT - Integer.BYTES;
            for (int at = 0; at < copy.limit(); at += batch.sizeInBytes()) {
                if (!isWholeAt(copy, at) || batch.sizeInBytes() < RecordBatch.HEADER_BYTES)
                    return false;
                int from = at + RecordBatch.ATTRIBUTES_AT;
                int size = batch.sizeInBytes() - RecordBatch.ATTRIBUTES_AT;
                if (own.getInt(at + checksumAt) != batch.storedCrc()
                        && !own.slice(from, size).equals(copy.slice(from, size)))
                    return false;
            }
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    /**
     * Writes the batches of a response.
     *
     * @param endOffset as in {@link RepairResponse.Batches}
     */
    public Result accept(ByteBuffer records, long endOffset) throws IOException {
        int from = records.position();
        int at = from;
        int writeAt = position;
        Result problem = null;
        while (next < range.endOffset() && isWholeAt(records, at) && batch.baseOffset() < range.endOffset()) {
            problem = problemOfBatch();
            if (problem != null)
                break;
            hasTransactions |= batch.isTransactional() || batch.isControl();
            next = batch.nextOffset();
            position += batch.sizeInBytes();
            at += batch.sizeInBytes();
        }
        if (at > from) {
            open().overwrite(records.slice(from, at - from), writeAt);
            hasWritten = true;
        }
        return problem != null ? problem : result(at > from, endOffset);
    }

    /** Sets the current batch; returns false for a partial one at the end. */
    private boolean isWholeAt(ByteBuffer records, int at) {
        return records.limit() - at >= RecordBatch.HEADER_BYTES
                && batch.wrap(records, at).sizeInBytes() <= records.limit() - at;
    }

    private @Nullable Result problemOfBatch() throws IOException {
        if (batch.magic() != RecordBatch.MAGIC || !batch.isIntact() || batch.lastOffsetDelta() < 0)
            return Result.BAD_COPY;
        if (expected.problemOf(batch, next) != null)
            return isSameAt(position, 0) ? Result.SAME : Result.BAD_COPY;
        return makeRoom(batch.sizeInBytes()) ? null : Result.OTHER_SIZE;
    }

    private Result result(boolean isMore, long endOffset) throws IOException {
        boolean isComplete = next >= range.endOffset()
                || (endOffset >= range.endOffset() && !(expected.isGapless() && isMore));
        if (!isComplete)
            return isMore ? Result.INCOMPLETE : Result.BAD_COPY;
        if (position != range.endPosition())
            return Result.OTHER_SIZE;
        if (!hasWritten)
            return Result.NOTHING_MISSING;
        open().force();
        if (modifiedMs > 0)
            expected.disk().setModifiedMs(expected.file(), modifiedMs);
        expected.disk().syncDirectory(Objects.requireNonNull(expected.file().getParent()));
        return Result.RESTORED;
    }

    /**
     * Ensures that the current batch fits before the next intact one. What seemed to be that is not if the batch
     * contains its offsets, or if it is the same batch with a damaged header.
     */
    private boolean makeRoom(int size) throws IOException {
        while (position + size > range.endPosition() || batch.nextOffset() > range.endOffset()) {
            boolean isWrong = batch.nextOffset() > range.endOffset()
                    || isSameAt(range.endPosition(), RecordBatch.MAGIC_AT);
            if (range.endPosition() >= expected.segment().size() || !isWrong)
                return false;
            range = after(range);
        }
        return true;
    }

    /** Whether the header of a batch in the file is that of the current batch, from a byte of it on. */
    private boolean isSameAt(int at, int from) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_BYTES);
        int size = header.capacity() - from;
        return open().read(header, at) == header.capacity()
                && header.slice(from, size).equals(batch.buffer().slice(batch.position() + from, size));
    }

    /** Returns the same range up to the next intact batch after the one that seemed to follow it. */
    private DamagedRange after(DamagedRange known) throws IOException {
        BatchScanner batches = BatchScanner.ofBatches(open(), expected.segment().size(), window)
                .seek(known.endPosition());
        while (batches.skipDamage(batch.nextOffset(), expected.segment().endOffset())) {
            batches.peek();
            if (expected.problemOf(batches.batch(), batches.batch().baseOffset()) == null)
                return new DamagedRange(known.position(), known.firstOffset(), batches.position(),
                        batches.batch().baseOffset(), known.reason());
        }
        return new DamagedRange(known.position(), known.firstOffset(), expected.segment().size(),
                expected.segment().endOffset(), known.reason());
    }

    private DiskFile open() throws IOException {
        DiskFile opened = file;
        if (opened == null) {
            // Retention relies on the time of the last write for records without timestamps.
            modifiedMs = expected.disk().exists(expected.file()) ? expected.disk().modifiedMs(expected.file())
                    : 0;
            opened = expected.disk().open(expected.file(), Disk.Mode.APPEND);
            file = opened;
        }
        return opened;
    }

    /** Closes the file. */
    @Override
    public void close() throws IOException {
        DiskFile open = file;
        file = null;
        if (open != null)
            open.close();
    }
}
