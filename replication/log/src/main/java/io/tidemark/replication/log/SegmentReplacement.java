package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.log.segment.Segment;
import io.tidemark.replication.log.segment.SegmentBatchReader.SourceSegment;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Replaces adjacent closed segments of a log by one, or inserts one for records that are missing. The caller appends
 * the batches, and then calls {@link #commit}, {@link #replaceIn}, {@link #deleteReplaced}, {@link #renameIn} and
 * {@link #sync} in this order; docs/internals/log.md describes what a crash between them leaves. {@link #replaceIn} and
 * {@link #renameIn} run on the log's thread; everything else blocks and runs on an I/O thread.
 */
public final class SegmentReplacement implements AutoCloseable {
    private static final int BUFFER_BYTES = 256 << 10;

    private final List<SourceSegment> sources;
    private final long baseOffset;
    private final SegmentFiles log;
    private final SegmentFiles files;
    private final int indexIntervalBytes;
    private final SegmentSwap swap;
    private final Segment written;
    private final RecordBatch batch = new RecordBatch();
    private final ByteBuffer[] writeBuffer = {ByteBuffer.allocate(BUFFER_BYTES)};

    /** The new segment in the log's list; belongs to the log's thread. */
    private @Nullable Segment listed;

    /** The number of entries in the new transaction index; empty if the old one stays. */
    private OptionalInt abortedCount = OptionalInt.empty();

    /**
     * @param sources the segments to replace, ascending and without gaps between them
     * @param log the log's files, with the environment of the current thread
     */
    public SegmentReplacement(List<SourceSegment> sources, SegmentFiles log, int indexIntervalBytes)
            throws IOException {
        this(sources, sources.getFirst().baseOffset(), log, indexIntervalBytes);
    }

    private SegmentReplacement(List<SourceSegment> sources, long baseOffset, SegmentFiles log,
            int indexIntervalBytes) throws IOException {
        this.sources = sources;
        this.baseOffset = baseOffset;
        this.log = log;
        this.files = log.named(SegmentFiles.CLEANED, log.environment());
        this.indexIntervalBytes = indexIntervalBytes;
        this.swap = new SegmentSwap(log.environment().disk(), log.directory(), baseOffset());
        this.written = new Segment(files, baseOffset(), 0);
        swap.discard();
    }

    /**
     * Begins a segment that replaces none.
     *
     * @param baseOffset an offset within the present segment before it, which ends there
     */
    public static SegmentReplacement inserted(long baseOffset, SegmentFiles log, int indexIntervalBytes)
            throws IOException {
        return new SegmentReplacement(List.of(), baseOffset, log, indexIntervalBytes);
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** The current size of the new segment. */
    public int size() {
        return written.size();
    }

    /** Appends the one batch in a buffer; returns a view of it, which is valid until the next call. */
    public RecordBatch append(ByteBuffer bytes) throws IOException {
        written.stage(batch.wrap(bytes, bytes.position()), indexIntervalBytes);
        if (bytes.remaining() > writeBuffer[0].remaining())
            write();
        if (bytes.remaining() <= writeBuffer[0].remaining())
            writeBuffer[0].put(bytes);
        else
            written.write(new ByteBuffer[] {bytes}, 1);
        return batch;
    }

    private void write() throws IOException {
        writeBuffer[0].flip();
        if (writeBuffer[0].hasRemaining())
            written.write(writeBuffer, 1);
        writeBuffer[0].clear();
    }

    /**
     * Syncs the new segment, and commits the replacement.
     *
     * @param aborted the aborted transactions whose markers are in the segment
     */
    public void commit(List<AbortedTransaction> aborted) throws IOException {
        force();
        writeTransactions(aborted);
        abortedCount = OptionalInt.of(aborted.size());
        close();
        swap.commit();
    }

    /** As {@link #commit(List)}, if the old segment's transaction index is right for the new one. */
    public void commit() throws IOException {
        force();
        close();
        swap.commit();
    }

    private void force() throws IOException {
        write();
        written.finish();
        written.openLog(true).file().force();
        written.forceIndexes();
        keepModified();
    }

    /** Sets the modification time to that of the old files: retention relies on it for records without timestamps. */
    private void keepModified() throws IOException {
        Disk disk = log.environment().disk();
        long newest = 0;
        for (SourceSegment each : sources) {
            Path old = log.path(each.baseOffset(), SegmentFiles.LOG);
            newest = Math.max(newest, disk.exists(old) ? disk.modifiedMs(old) : 0);
        }
        if (newest > 0)
            disk.setModifiedMs(written.path(), newest);
    }

    /** Writes the transaction index; an empty one if only the old segments have entries. */
    private void writeTransactions(List<AbortedTransaction> aborted) throws IOException {
        Disk disk = log.environment().disk();
        boolean isNeeded = !aborted.isEmpty();
        for (SourceSegment each : sources)
            isNeeded |= disk.exists(log.transactionIndex(each.baseOffset()).path());
        if (!isNeeded)
            return;
        TransactionIndex index = files.transactionIndex(baseOffset());
        disk.open(index.path(), Disk.Mode.APPEND).close();
        try {
            for (AbortedTransaction each : aborted) index.append(each);
        } catch (CorruptStateFileException e) {
            throw new IOException(e);
        }
        index.force();
    }

    /**
     * Puts the new segment into the log's list. Its files keep their temporary names until the old ones are deleted:
     * after a crash only one of the two may count as the log's.
     */
    public void replaceIn(PartitionLog target) {
        LogParts parts = target.parts();
        SegmentList segments = parts.segments();
        parts.availability().checkOnline();
        abortedCount.ifPresent(
                count -> parts.availability().doOnDisk(() -> parts.aborted().replaced(baseOffset(), count)));
        Segment segment = new Segment(parts.files().named(SegmentFiles.SWAP, target.owner()), baseOffset(),
                size());
        listed = segment;
        if (sources.isEmpty()) {
            segments.insert(segment);
            return;
        }
        int from = segments.floor(baseOffset());
        int to = segments.floor(sources.getLast().baseOffset());
        for (Segment each : segments.replace(from, to - from + 1, segment)) each.release();
    }

    /** Deletes the files of the old segments. */
    public void deleteReplaced() throws IOException {
        swap.delete(sources.stream().map(SourceSegment::baseOffset).toList());
    }

    /** Renames the files of the new segment to their final names. */
    public void renameIn(PartitionLog target) {
        LogParts parts = target.parts();
        Segment segment = listed;
        if (segment == null)
            throw new IllegalStateException("nothing was replaced");
        parts.availability().doOnDisk(() -> {
            segment.closeFiles();
            swap.renameFiles();
            segment.renamed(parts.files());
        });
    }

    /** Syncs the rename. */
    public void sync() throws IOException {
        swap.sync();
    }

    /** Deletes what was written, instead of {@link #commit}. */
    public void discard() throws IOException {
        swap.discard();
    }

    /** Closes the files. */
    @Override
    public void close() {
        written.release();
    }
}
