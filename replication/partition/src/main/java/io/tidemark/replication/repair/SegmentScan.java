package io.tidemark.replication.repair;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.log.LogRestoration.BatchStart;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a segment from the disk and verifies every batch: its checksum, its offsets and its leader epoch. Changes
 * nothing. Used by one thread at a time; blocks.
 */
public final class SegmentScan implements AutoCloseable {
    /** Receives the intact batches. */
    interface BatchSink {
        /** Receives a batch, with its records in its buffer unless they exceed the window. */
        void accept(RecordBatch batch, DiskFile file, int position) throws IOException;
    }

    private final Expected expected;
    private final boolean isUncached;
    private final ByteBuffer window;
    private final int size;
    private @Nullable DiskFile file;
    private @Nullable BatchScanner scanner;
    private int position;
    private long next;

    /** The previous batch's position and the offset after its predecessor, if offsets are missing before it. */
    private @Nullable BatchStart afterGap;

    /**
     * Creates a scan.
     *
     * @param start a position at which a batch begins, with its offset
     * @param isUncached whether to read what is on the disk, and not in the page cache
     * @param window memory for {@link BatchScanner#WHOLE_WINDOW_BYTES}
     */
    public SegmentScan(Expected expected, BatchStart start, boolean isUncached, ByteBuffer window) {
        this.expected = expected;
        this.isUncached = isUncached;
        this.window = window;
        this.size = expected.segment().size();
        this.position = start.position();
        this.next = start.offset();
    }

    /** The segment. */
    public Expected expected() {
        return expected;
    }

    /** The position up to which the segment was read. */
    public int position() {
        return position;
    }

    public boolean isAtEnd() {
        return position >= size && next >= expected.segment().endOffset();
    }

    /**
     * Reads about {@code maxBytes}.
     *
     * @return the first damage, at which the scan stays; or null
     */
    public @Nullable DamagedRange step(int maxBytes) throws IOException {
        return step(maxBytes, (_, _, _) -> {});
    }

    /** As {@link #step(int)}; passes the intact batches to {@code sink}, whose failures are not damage. */
    @Nullable
    DamagedRange step(int maxBytes, BatchSink sink) throws IOException {
        int until = (int) Math.min(size, (long) position + maxBytes);
        while (position < until) {
            DamagedRange damage = readNext();
            if (damage != null)
                return damage;
            BatchScanner batches = open();
            sink.accept(batches.batch(), openFile(), position);
            pass(batches.batch());
            batches.advance();
        }
        return position < size ? null : missingAtEnd();
    }

    /** Reads the next batch; returns the damage if it is not intact. */
    private @Nullable DamagedRange readNext() {
        try {
            BatchScanner batches = open();
            String problem = problemOf(batches);
            return problem == null ? null : damaged(batches, problem);
        } catch (NoSuchFileException missing) {
            return toEnd("its file is missing");
        } catch (IOException unreadable) {
            return toEnd("it cannot be read: " + unreadable.getMessage());
        }
    }

    private @Nullable DamagedRange missingAtEnd() {
        if ((expected.isGapless() || expected.isLost())
                && expected.firstNeeded(next) < expected.segment().endOffset())
            return toEnd("the records from here to the next segment are missing");
        next = expected.segment().endOffset();
        return null;
    }

    private @Nullable String problemOf(BatchScanner batches) throws IOException {
        return batches.peek() == Found.BATCH ? expected.problemOf(batches.batch(), next)
                : batches.damageReason();
    }

    private void pass(RecordBatch batch) {
        afterGap = batch.baseOffset() > next ? new BatchStart(position, next) : null;
        next = batch.nextOffset();
        position += batch.sizeInBytes();
    }

    private DamagedRange toEnd(String reason) {
        return new DamagedRange(position, next, size, expected.segment().endOffset(), reason);
    }

    /**
     * Determines how far the damage reaches. Where two batches of a compacted log overlap, the first one is wrong if
     * offsets are missing before it.
     */
    private DamagedRange damaged(BatchScanner batches, String problem) throws IOException {
        BatchStart before = afterGap;
        boolean isIntact = batches.peek() == Found.BATCH;
        if (isIntact && before != null && batches.batch().baseOffset() < next
                && expected.problemOf(batches.batch(), before.offset()) == null) {
            return new DamagedRange(before.position(), before.offset(), position,
                    batches.batch().baseOffset(), "its base offset is too large");
        }
        if (isIntact && isOnlyAfterGap(batches.batch()))
            return new DamagedRange(position, next, position, batches.batch().baseOffset(), problem);
        while (batches.skipDamage(next, expected.segment().endOffset())) {
            if (batches.peek() == Found.BATCH
                    && (expected.problemOf(batches.batch(), next) == null || isOnlyAfterGap(batches.batch())))
                return new DamagedRange(position, next, batches.position(), batches.batch().baseOffset(),
                        problem);
        }
        return toEnd(problem);
    }

    private boolean isOnlyAfterGap(RecordBatch batch) {
        return batch.baseOffset() > next && expected.problemOf(batch, batch.baseOffset()) == null;
    }

    /** Continues behind a damage. */
    public void skip(DamagedRange range) {
        position = range.endPosition();
        next = range.endOffset();
        afterGap = null;
        if (scanner != null)
            scanner.seek(position);
    }

    private BatchScanner open() throws IOException {
        BatchScanner opened = scanner;
        if (opened == null) {
            opened = BatchScanner.ofBatches(openFile(), size, window).seek(position);
            scanner = opened;
        }
        return opened;
    }

    private DiskFile openFile() throws IOException {
        DiskFile opened = file;
        if (opened == null) {
            opened = isUncached ? expected.disk().openUncached(expected.file())
                    : expected.disk().open(expected.file(), Disk.Mode.READ);
            file = opened;
        }
        return opened;
    }

    /** Closes the file. */
    @Override
    public void close() throws IOException {
        DiskFile open = file;
        file = null;
        scanner = null;
        if (open != null)
            open.close();
    }
}
