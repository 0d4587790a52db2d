package io.tidemark.replication.log;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.producer.TransactionIndexSummary;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.RecentBatches;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A part of a partition's log: one file of record batches from a base offset on, and its two indexes. Only a log's last
 * segment, the active one, grows. Files are opened on use, and closed by {@link OpenFiles}. Owned by one thread.
 */
public final class Segment {
    // The links and the time of last use belong to OpenFiles.
    @Nullable
    Segment newer;
    @Nullable
    Segment older;
    boolean tracked;
    long lastUsedNanos;

    /** Belongs to AbortedTransactions; null until the index is read. */
    @Nullable
    TransactionIndexSummary transactionIndexSummary;

    private SegmentFiles files;
    private final long baseOffset;
    private int size;
    private int writtenSize;
    private int bytesSinceIndexEntry;
    private int trustedFrom;
    private final SegmentTimestamps timestamps = new SegmentTimestamps(this);
    private @Nullable SharedFile log;
    private boolean openForAppend;
    private @Nullable OffsetIndex offsetIndex;
    private @Nullable TimeIndex timeIndex;
    private @Nullable SegmentVerification verification;
    private @Nullable RecentBatches recent;
    private @Nullable EmptiedBatches emptied;

    /** Creates a segment whose file has {@code size} bytes; with 0 the first write creates the file. */
    Segment(SegmentFiles files, long baseOffset, int size) {
        this.files = files;
        this.baseOffset = baseOffset;
        this.size = size;
        this.writtenSize = size;
        this.trustedFrom = size;
    }

    public long baseOffset() {
        return baseOffset;
    }

    /** The size of all batches, including those that are staged but not yet written. */
    public int size() {
        return size;
    }

    int writtenSize() {
        return writtenSize;
    }

    Path path() {
        return files.path(baseOffset, SegmentFiles.LOG);
    }

    // ---- appending

    /** Adds a batch to the indexes, size and timestamps; {@link #write} must write it next at the segment's end. */
    void stage(RecordBatch batch, int indexIntervalBytes) throws IOException {
        if (!tracked)
            touch(); // otherwise the next write does; reading the clock for each batch is expensive
        timestamps.onAppend(batch);
        if (bytesSinceIndexEntry > indexIntervalBytes) {
            offsetIndex().add(batch.lastOffset(), size);
            timeIndex().add(timestamps.max(), timestamps.offsetOfMax());
            bytesSinceIndexEntry = 0;
        }
        int bytes = batch.sizeInBytes();
        if (recent == null)
            recent = new RecentBatches();
        recent.add(batch, size);
        size += bytes;
        bytesSinceIndexEntry += bytes;
    }

    /** Writes staged batches, in order. */
    void write(ByteBuffer[] batches, int count) throws IOException {
        DiskFile file = openLog(true).file();
        int bytes = 0;
        for (int i = 0; i < count; i++) bytes += batches[i].remaining();
        if (count == 1)
            file.append(batches[0]);
        else
            file.append(batches, 0, count);
        writtenSize += bytes;
    }

    /** Whether the next batch must go into a new segment (never for an empty one). */
    boolean isFull(int batchBytes, long lastOffset, LogConfig.Rolling rolling) throws IOException {
        if (size == 0)
            return false;
        return size > rolling.segmentBytes() - batchBytes || lastOffset - baseOffset > Integer.MAX_VALUE
                || offsetIndex().file().count() >= rolling.segmentIndexBytes() / OffsetIndex.ENTRY_BYTES
                || timeIndex().file().count() >= rolling.segmentIndexBytes() / TimeIndex.ENTRY_BYTES - 1;
    }

    /** Writes the buffered index entries, and the last entry of the time index, when no batch follows. */
    void finish() throws IOException {
        touch();
        if (timestamps.max() >= 0)
            timeIndex().add(timestamps.max(), timestamps.offsetOfMax());
        timeIndex().file().write();
        offsetIndex().file().write();
        if (size == 0)
            return;
        offsetIndex().file().createIfMissing();
        timeIndex().file().createIfMissing();
    }

    /**
     * The position from which on the bytes need no verification before they are served: this process has received,
     * checked and written them recently. Bytes that it found on disk, and those of a closed segment, may have rotted.
     */
    int verifiedFrom() {
        return trustedFrom;
    }

    /** Sets the position from which on the bytes need no verification; the written size for none. */
    void setVerifiedFrom(int position) {
        trustedFrom = position;
    }

    SegmentTimestamps timestamps() {
        return timestamps;
    }

    // ---- searching

    /** The position of the batch that contains {@code offset}, or of the first one after it, or the written size. */
    int positionOf(long offset) throws IOException {
        RecentBatches known = recent;
        int index = known == null ? RecentBatches.UNKNOWN : known.indexOf(offset);
        return known == null || index == RecentBatches.UNKNOWN ? find(offset).position()
                : Math.min(writtenSize, known.position(index));
    }

    /** The batches that were staged last; null if there are none. */
    @Nullable
    RecentBatches recent() {
        return recent;
    }

    /**
     * A scanner that has just read the batch that contains {@code offset} or the first one after it, or is at the end.
     */
    BatchScanner find(long offset) throws IOException {
        touch();
        OffsetIndex index = offsetIndex();
        long entry = index.entryBefore(offset);
        if (entry == OffsetIndex.NO_ENTRY)
            return scanTo(headers(), offset);
        long indexedOffset = index.offsetOf(entry);
        int position = OffsetIndex.positionOf(entry);
        BatchScanner scanner = headers().seek(position);
        boolean right = position >= 0 && position < writtenSize && scanner.peek() == Found.BATCH
                && scanner.batch().lastOffset() == indexedOffset;
        if (right)
            return indexedOffset >= offset ? scanner : scanTo(scanner, offset);
        SegmentRepair.rebuildIndexUnlessLogIsDamaged(this, position);
        int from = index.positionBefore(offset);
        return scanTo(headers().seek(from), offset);
    }

    private BatchScanner scanTo(BatchScanner scanner, long offset) throws IOException {
        int from = scanner.position();
        long next = baseOffset;
        while (true) {
            switch (scanner.peek()) {
                case BATCH -> {
                    if (scanner.batch().lastOffset() >= offset)
                        return scanner;
                    next = scanner.batch().nextOffset();
                    scanner.advance();
                }
                case END -> {
                    return scanner;
                }
                case DAMAGE -> throw SegmentRepair.firstDamage(this, from, damaged(scanner, next));
            }
        }
    }

    DamagedLogException damaged(BatchScanner scanner, long offset) {
        return new DamagedLogException(
                new Damage(path(), scanner.position(), offset, scanner.damageReason()));
    }

    /** Whether compaction has left no record, as far as is known without reading the file. */
    boolean isKnownEmpty() {
        return writtenSize == RecordBatch.HEADER_BYTES || (emptied != null && emptied.isAllOf(writtenSize));
    }

    /** The known batches without records. */
    EmptiedBatches emptied() {
        EmptiedBatches known = emptied;
        if (known == null) {
            known = new EmptiedBatches();
            emptied = known;
        }
        return known;
    }

    /**
     * The offset after the last batch that begins before {@code position}; the greatest offset if damage precedes it.
     */
    long endOffsetBefore(int position) throws IOException {
        BatchScanner scanner = headersBefore(position);
        long end = baseOffset;
        while (scanner.position() < position) {
            if (scanner.peek() != Found.BATCH)
                return Long.MAX_VALUE;
            end = scanner.batch().nextOffset();
            scanner.advance();
        }
        return end;
    }

    /** A header scanner that begins at the last indexed batch before {@code position}, or at the first batch. */
    BatchScanner headersBefore(int position) throws IOException {
        OffsetIndex index = offsetIndex();
        long entry = index.entryAtOrBefore(position - 1);
        BatchScanner scanner = headers();
        int start = OffsetIndex.positionOf(entry);
        if (entry == OffsetIndex.NO_ENTRY || start < 0 || start >= position)
            return scanner;
        // The index may be corrupt.
        boolean isRight = scanner.seek(start).peek() == Found.BATCH
                && scanner.batch().lastOffset() == index.offsetOf(entry);
        return isRight ? scanner : scanner.seek(0);
    }

    /** Returns a header scanner from the beginning up to the written size; it uses the scratch buffer. */
    BatchScanner headers() throws IOException {
        return BatchScanner.ofHeaders(openLog(false).file(), writtenSize, files.environment().scratch());
    }

    /** The result of verifying the segment's bytes. */
    SegmentVerification verification() {
        SegmentVerification known = verification;
        if (known == null) {
            known = new SegmentVerification(this);
            verification = known;
        }
        return known;
    }

    // ---- truncation

    /** Removes everything from the batch at {@code position} on, whose base offset is {@code offset}. */
    void truncate(int position, long offset) throws IOException {
        touch();
        offsetIndex().truncateTo(offset);
        timeIndex().truncateTo(offset);
        openLog(true).file().truncate(position);
        size = position;
        writtenSize = position;
        trustedFrom = Math.min(trustedFrom, position);
        timestamps.onTruncation();
        verification = null;
        recent = null;
        emptied = null;
        SegmentRepair.readTail(this);
    }

    /** Applies a truncation of the file to {@code position}; the caller sets the timestamps. */
    void applyTruncation(int position) {
        size = position;
        writtenSize = position;
        trustedFrom = position;
        verification = null;
        recent = null;
        emptied = null;
    }

    /** Applies a scan of all bytes in the file, after which no batch is staged. */
    void applyScan(int sinceIndexEntry) {
        size = writtenSize;
        bytesSinceIndexEntry = sinceIndexEntry;
        recent = null;
    }

    // ---- state between two starts

    /** Writes the fields that the segment's files do not have, or not without a scan; {@link #readState} reads them. */
    void writeState(ByteBuffer into) {
        timestamps.write(into);
        into.putInt(bytesSinceIndexEntry);
    }

    /**
     * Reads the fields that {@link #writeState} has written at the last shutdown.
     *
     * @param areTimesRight whether the timestamps include batches whose headers lack the greatest timestamp
     */
    void readState(ByteBuffer from, boolean areTimesRight) {
        timestamps.read(from, areTimesRight);
        bytesSinceIndexEntry = from.getInt();
    }

    // ---- files

    SegmentFiles files() {
        return files;
    }

    OffsetIndex offsetIndex() throws IOException {
        OffsetIndex index = offsetIndex;
        if (index == null) {
            index = new OffsetIndex(files, baseOffset);
            offsetIndex = index;
        }
        return index;
    }

    TimeIndex timeIndex() throws IOException {
        TimeIndex index = timeIndex;
        if (index == null) {
            index = new TimeIndex(files, baseOffset);
            timeIndex = index;
        }
        return index;
    }

    /** Returns the open log file; a caller that keeps it must retain it. */
    SharedFile openLog(boolean forAppend) throws IOException {
        touch();
        SharedFile file = log;
        if (file != null && forAppend && !openForAppend) {
            file.release();
            file = null;
        }
        if (file == null) {
            Disk.Mode mode = forAppend ? Disk.Mode.APPEND : Disk.Mode.READ;
            file = new SharedFile(open(mode));
            log = file;
            openForAppend = forAppend;
        }
        return file;
    }

    /** A missing file is damage of its segment, not a failure of the disk. */
    private DiskFile open(Disk.Mode mode) throws IOException {
        try {
            return files.environment().disk().open(path(), mode);
        } catch (NoSuchFileException missing) {
            throw new DamagedLogException(new Damage(path(), 0, baseOffset, "its file is missing"));
        }
    }

    /** Sets new file names after a rename; no file may be open. */
    void renamed(SegmentFiles newNames) {
        files = newNames;
    }

    /** Writes the buffered index entries, and closes all files and indexes. */
    void closeFiles() throws IOException {
        try {
            if (offsetIndex != null)
                offsetIndex.file().closeFile();
            if (timeIndex != null)
                timeIndex.file().closeFile();
        } finally {
            release();
        }
    }

    /** Removes the segment from its owner's open files, until its next use. */
    void untrack() {
        files.environment().openFiles().remove(this);
    }

    /** Closes all files and indexes without writing: for a segment that is deleted, or whose disk has failed. */
    void release() {
        untrack();
        if (offsetIndex != null)
            offsetIndex.file().release();
        if (timeIndex != null)
            timeIndex.file().release();
        if (log != null)
            log.release();
        offsetIndex = null;
        timeIndex = null;
        log = null;
        verification = null;
        recent = null;
        if (transactionIndexSummary != TransactionIndexSummary.NONE)
            transactionIndexSummary = null;
    }

    private void touch() {
        files.environment().openFiles().touch(this, files.environment().clock().monotonicNanos());
    }
}
