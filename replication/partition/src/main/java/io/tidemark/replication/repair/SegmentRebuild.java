package io.tidemark.replication.repair;

import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.BatchStart;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.SegmentReplacement;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.repair.SegmentPatch.Result;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repairs a segment where the missing batches do not fit into the damaged bytes. It writes a new segment, and puts it
 * into the log like a compaction does ({@link SegmentReplacement}):
 *
 * <ul>
 *   <li>If batches follow the damage, the new segment replaces the old one, with its intact batches and those of other
 *       replicas.
 *   <li>If the end of the segment is missing, or whole segments after it, the new segment has only the missing batches,
 *       and is inserted after the old one.
 * </ul>
 *
 * {@link #stage} determines whether {@link #onIo}, {@link #onShard} or {@link #accept} is next.
 */
public final class SegmentRebuild implements AutoCloseable {
    /** The next step. */
    public enum Stage {
        /** Copying the segment's intact batches: on an I/O thread, piece by piece. */
        COPYING,
        /** Requesting the batches from {@link #nextOffset} to {@link #endOffset}. */
        REQUESTING,
        /** Syncing the new segment: on an I/O thread. */
        COMMITTING,
        /** Putting the new segment into the log's list: on the log's thread. */
        REPLACING,
        /** Deleting the old segment: on an I/O thread. */
        DELETING,
        /** Renaming the new segment to its final name: on the log's thread. */
        RENAMING,
        /** Syncing the rename: on an I/O thread. */
        SYNCING,
        /** None. */
        DONE;

        /** Whether the rebuild may be stopped in this stage; the log is as before then. */
        public boolean canStop() {
            return this == COPYING || this == REQUESTING || this == COMMITTING || this == DONE;
        }
    }

    /** Replaces {@code maxBytes} in a compacted log, where a missing rest would look like a gap. */
    private static final int MAX_BYTES_WITH_GAPS = 1 << 30;

    private final Expected expected;
    private final boolean isInserted;
    private final int maxBytes;
    private final SegmentReplacement replacement;
    private final SegmentScan scan;
    private final RecordBatch batch = new RecordBatch();
    private Stage stage;
    private @Nullable DamagedRange range;
    private long next;
    private boolean hasTransactions;

    /**
     * Begins a rebuild; blocks.
     *
     * @param missingEnd what is missing at the end of the segment, to insert a new one; null to replace the segment
     * @param files the log's files, with an environment of their own
     * @param window memory for {@link BatchScanner#WHOLE_WINDOW_BYTES}
     * @param maxBytes the size at which an inserted segment, or one that replaces an empty one, is complete; the rest
     *     is repaired later
     */
    public SegmentRebuild(Expected expected, @Nullable DamagedRange missingEnd, SegmentFiles files,
            ByteBuffer window, int indexIntervalBytes, int maxBytes) throws IOException {
        this.expected = expected;
        this.isInserted = missingEnd != null;
        this.maxBytes = expected.isGapless() ? maxBytes : MAX_BYTES_WITH_GAPS;
        this.range = missingEnd;
        this.next = missingEnd == null ? expected.segment().baseOffset() : missingEnd.firstOffset();
        this.stage = missingEnd == null ? Stage.COPYING : Stage.REQUESTING;
        this.replacement = missingEnd == null
                ? new SegmentReplacement(List.of(expected.segment()), files, indexIntervalBytes)
                : SegmentReplacement.inserted(next, files, indexIntervalBytes);
        this.scan = new SegmentScan(expected, new BatchStart(0, expected.segment().baseOffset()), true,
                window);
    }

    public Stage stage() {
        return stage;
    }

    /** The first offset that is requested. */
    public long nextOffset() {
        return next;
    }

    /** The end of the requested range. */
    public long endOffset() {
        DamagedRange wanted = range;
        return wanted == null ? next : wanted.endOffset();
    }

    /** Whether the new segment does not replace the old one. */
    public boolean isInserted() {
        return isInserted;
    }

    /** Whether a restored batch belongs to a transaction. */
    public boolean hasTransactions() {
        return hasTransactions;
    }

    // ---- on I/O threads

    /** Runs the next step, if it is one that may block. */
    public void onIo() throws IOException {
        switch (stage) {
            case COPYING -> copy();
            case COMMITTING -> {
                replacement.commit();
                stage = Stage.REPLACING;
            }
            case DELETING -> {
                replacement.deleteReplaced();
                stage = Stage.RENAMING;
            }
            case SYNCING -> {
                replacement.sync();
                stage = Stage.DONE;
            }
            case REQUESTING, REPLACING, RENAMING, DONE ->
                throw new IllegalStateException(stage + " on an I/O thread");
        }
    }

    private void copy() throws IOException {
        DamagedRange damage = scan.step(BatchScanner.WHOLE_WINDOW_BYTES, this::copy);
        if (damage != null && expected.firstNeeded(damage.firstOffset()) < damage.endOffset()) {
            range = damage;
            next = damage.firstOffset();
            stage = Stage.REQUESTING;
        } else if (damage != null) {
            scan.skip(damage);
        }
        if (stage == Stage.COPYING && scan.isAtEnd())
            stage = Stage.COMMITTING;
    }

    private void copy(RecordBatch intact, DiskFile file, int position) throws IOException {
        int size = intact.sizeInBytes();
        if (intact.buffer().limit() - intact.position() >= size) {
            replacement.append(intact.buffer().slice(intact.position(), size));
            return;
        }
        ByteBuffer whole = ByteBuffer.allocate(size);
        file.read(whole, position);
        replacement.append(whole.flip());
    }

    /**
     * Appends the batches of a response.
     *
     * @param endOffset as in {@link RepairResponse.Batches}
     */
    public Result accept(ByteBuffer records, long endOffset) throws IOException {
        DamagedRange wanted = range;
        if (wanted == null)
            throw new IllegalStateException("nothing is requested");
        int at = records.position();
        boolean isMore = false;
        while (next < wanted.endOffset() && records.limit() - at >= RecordBatch.HEADER_BYTES && !isFull()) {
            int size = batch.wrap(records, at).sizeInBytes();
            if (size > records.limit() - at || batch.baseOffset() >= wanted.endOffset())
                break;
            if (batch.magic() != RecordBatch.MAGIC || !batch.isIntact() || batch.lastOffsetDelta() < 0
                    || expected.problemOf(batch, next) != null || batch.nextOffset() > wanted.endOffset())
                return Result.BAD_COPY;
            if ((long) replacement.size() + size > Integer.MAX_VALUE)
                return Result.OTHER_SIZE;
            hasTransactions |= batch.isTransactional() || batch.isControl();
            next = batch.nextOffset();
            replacement.append(records.slice(at, size));
            at += size;
            isMore = true;
        }
        if (next < wanted.endOffset() && endOffset < wanted.endOffset() && !isFull())
            return isMore ? Result.INCOMPLETE : Result.BAD_COPY;
        complete(wanted);
        return Result.RESTORED;
    }

    /**
     * Completes a new segment with the batches so far, when no replica has the next ones; the rest stays missing.
     *
     * @return false if there are none, or the rest would not be missed
     */
    boolean completeEarly() {
        DamagedRange wanted = range;
        if (wanted == null || !wanted.isGap() || !expected.isGapless() || !isNewSegment()
                || replacement.size() == 0)
            return false;
        complete(wanted);
        return true;
    }

    private boolean isFull() {
        return isNewSegment() && replacement.size() >= maxBytes;
    }

    /** Whether all batches come from other replicas, so that no transaction index of the log covers them. */
    private boolean isNewSegment() {
        return isInserted || expected.segment().size() == 0;
    }

    private void complete(DamagedRange restored) {
        range = null;
        if (isInserted) {
            stage = replacement.size() == 0 ? Stage.DONE : Stage.COMMITTING;
            return;
        }
        scan.skip(restored);
        stage = scan.isAtEnd() ? Stage.COMMITTING : Stage.COPYING;
    }

    /** Closes the files, and deletes what was written if the rebuild was not completed. */
    @Override
    public void close() throws IOException {
        scan.close();
        replacement.close();
        if (stage.canStop() && stage != Stage.DONE)
            replacement.discard();
    }

    // ---- on the log's thread

    /** Runs the next step, if it is one that must not block. */
    public void onShard(PartitionLog log) {
        if (stage == Stage.REPLACING) {
            replacement.replaceIn(log);
            if (hasTransactions && isNewSegment())
                new LogRestoration(log).restoreAbortedTransactions(replacement.baseOffset());
            stage = Stage.DELETING;
        } else {
            replacement.renameIn(log);
            stage = Stage.SYNCING;
        }
    }
}
