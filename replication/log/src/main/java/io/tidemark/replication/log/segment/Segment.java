package io.tidemark.replication.log.segment;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.producer.TransactionIndex;
import io.tidemark.replication.producer.TransactionIndexSummary;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.Damage;
import io.tidemark.replication.record.DamagedLogException;
import io.tidemark.replication.record.FileBytes;
import io.tidemark.replication.record.RecentBatches;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A part of a partition's log: one file of record batches from a base offset on, and its two indexes. Only a log's last
 * segment, the active one, grows. Files are opened on use, and closed by {@code OpenFiles}. Owned by one thread.
 */
public final class Segment {
    private final OpenFiles.Entry lastUse = new OpenFiles.Entry(this);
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
    private @Nullable TransactionIndexSummary transactionSummary;

    /** Creates a segment whose file has {@code size} bytes; with 0 the first write creates the file. */
    public Segment(SegmentFiles files, long baseOffset, int size) {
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

    public int writtenSize() {
        return writtenSize;
    }

    public Path path() {
        return files.path(baseOffset, SegmentFiles.LOG);
    }

    // ---- appending

    /** Adds a batch to the indexes, size and timestamps; {@link #write} must write it next at the segment's end. */
    public void stage(RecordBatch batch, int indexIntervalBytes) throws IOException {
        if (!lastUse.isLinked())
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
    public void write(ByteBuffer[] batches, int count) throws IOException {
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
    public boolean isFull(int batchBytes, long lastOffset, int maxBytes, int maxIndexBytes)
            throws IOException {
        if (size == 0)
            return false;
        return size > maxBytes - batchBytes || lastOffset - baseOffset > Integer.MAX_VALUE
                || offsetIndex().file().count() >= maxIndexBytes / OffsetIndex.ENTRY_BYTES
                || timeIndex().file().count() >= maxIndexBytes / TimeIndex.ENTRY_BYTES - 1;
    }

    /** Writes the buffered index entries, and the last entry of the time index, when no batch follows. */
    public void finish() throws IOException {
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

    /** Finishes the segment for good, because the log continues in the next one. */
    public void seal() throws IOException {
        finish();
        trustedFrom = size;
    }

    /**
     * The position from which on the bytes need no verification before they are served: this process has received,
     * checked and written them recently. Bytes that it found on disk, and those of a closed segment, may have rotted.
     */
    int verifiedFrom() {
        return trustedFrom;
    }

    /** The position from which on reads are served from the tail, where bytes do not rot. */
    long bufferedFrom() {
        return log == null ? Long.MAX_VALUE : log.file().bufferedFrom();
    }

    /** Called when bytes before a position have left the page cache, so that they may have rotted. */
    void distrustBefore(int position) {
        trustedFrom = Math.max(trustedFrom, position);
    }

    /** Called when a recovery has checked all batches of the segment, and found no damage. */
    public void markVerified() {
        trustedFrom = 0;
    }

    public SegmentTimestamps timestamps() {
        return timestamps;
    }

    // ---- searching

    /** The position of the batch that contains {@code offset}, or of the first one after it, or the written size. */
    public int positionOf(long offset) throws IOException {
        RecentBatches known = recent;
        int index = known == null ? RecentBatches.UNKNOWN : known.indexOf(offset);
        return known == null || index == RecentBatches.UNKNOWN ? find(offset).position()
                : Math.min(writtenSize, known.position(index));
    }

    /** The batches that were staged last; null if there are none. */
    public @Nullable RecentBatches recent() {
        return recent;
    }

    /**
     * A scanner that has just read the batch that contains {@code offset} or the first one after it, or is at the end.
     */
    public BatchScanner find(long offset) throws IOException {
        touch();
        return BatchSearch.byOffset(this, offset);
    }

    public DamagedLogException damaged(BatchScanner scanner, long offset) {
        return new DamagedLogException(
                new Damage(path(), scanner.position(), offset, scanner.damageReason()));
    }

    /** Whether compaction has left no record, as far as is known without reading the file. */
    public boolean isKnownEmpty() {
        return writtenSize == RecordBatch.HEADER_BYTES || (emptied != null && emptied.isAllOf(writtenSize));
    }

    /**
     * Finds the first batch with records, from the batch at {@code position} on.
     *
     * @param mayGrow whether batches may still be appended to the segment
     * @param takePiece asked before each further piece of the file is read
     * @return a scanner that has just read its header, or is at the end; null if a piece was refused before
     */
    public @Nullable BatchScanner skipEmptied(int position, boolean mayGrow, BooleanSupplier takePiece)
            throws IOException {
        if (emptied == null)
            emptied = new EmptiedBatches();
        return emptied.skip(this, position, mayGrow, takePiece);
    }

    /**
     * The offset after the last batch that begins before {@code position}; the greatest offset if damage precedes it.
     */
    public long endOffsetBefore(int position) throws IOException {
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
    public BatchScanner headersBefore(int position) throws IOException {
        return BatchSearch.byPosition(this, position);
    }

    /** Returns a header scanner from the beginning up to the written size; it uses the scratch buffer. */
    public BatchScanner headers() throws IOException {
        return BatchScanner.ofHeaders(bytes(), writtenSize, files.environment().scratch());
    }

    /** Returns the written bytes for one scan. */
    public FileBytes bytes() throws IOException {
        return files.environment().coldReads().scan(openLog(false), writtenSize);
    }

    /** Runs work that reads all batches and changes the indexes, and so cannot be abandoned. */
    public void scanWhole(IoAction rebuild) throws IOException {
        IoAction work = () -> files.environment().disk().blockShard(rebuild);
        if (files.environment().coldReads().isAttempting())
            files.environment().coldReads().scanWhole(openLog(false), writtenSize, work);
        else
            work.run();
    }

    /** As {@link #intactUntil}; during an attempt it also ends where the cached bytes do, from {@code needed} on. */
    public int readableUntil(int from, int needed, int to, long endOffset, LeaderEpochs epochs)
            throws IOException {
        CachedPages pages = log == null ? openLog(false).pages() : log.pages();
        if (pages == null || !files.environment().coldReads().isAttempting()
                || (from >= trustedFrom && pages.isCached(from, to)))
            return intactUntil(from, to, endOffset, epochs);
        verification().update(endOffset, epochs);
        return verify(from, verification().loads().cachedUntil(from, needed, to));
    }

    /** Called when a reader has gone on to the next segment. */
    public void passed() {
        if (verification != null && files.environment().coldReads().isAttempting())
            verification.loads().passBefore(Math.ceilDiv(writtenSize, SegmentVerification.CHUNK_BYTES));
    }

    /**
     * Verifies those of the batches from {@code from} to {@code to} that may have rotted.
     *
     * @param endOffset the end offset of the segment
     * @param epochs the leader epochs of the log, which a batch's epoch must not exceed
     * @return the position of the first damaged batch, or {@code to}
     */
    public int intactUntil(int from, int to, long endOffset, LeaderEpochs epochs) throws IOException {
        if (from < Math.min(to, trustedFrom))
            verification().update(endOffset, epochs);
        return verify(from, to);
    }

    private int verify(int from, int to) throws IOException {
        int unverifiedUntil = (int) Math.min(Math.min(to, trustedFrom), bufferedFrom());
        if (from >= unverifiedUntil)
            return to;
        int intactUntil = verification().intactUntil(from, unverifiedUntil);
        return intactUntil < unverifiedUntil ? intactUntil : to;
    }

    /** The damage that {@link #intactUntil} has found at its first batch, which contains {@code offset}. */
    public Damage damageAt(long offset) {
        return verification().damageAt(offset);
    }

    SegmentVerification verification() {
        if (verification == null)
            verification = new SegmentVerification(this);
        return verification;
    }

    // ---- aborted transactions

    public TransactionIndex transactionIndex() {
        return files.transactionIndex(baseOffset);
    }

    /** The cached summary of the transaction index, or null. Unless it is empty, it is dropped with the open files. */
    public @Nullable TransactionIndexSummary cachedTransactions() {
        return transactionSummary;
    }

    public void cacheTransactions(TransactionIndexSummary summary) {
        transactionSummary = summary;
    }

    public void invalidateTransactions() {
        transactionSummary = null;
    }

    // ---- truncation and recovery

    /** Removes everything from the batch at {@code position} on, whose base offset is {@code offset}. */
    public void truncate(int position, long offset) throws IOException {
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
        SegmentRepair.readTailOrRebuild(this); // a repair may have written batches of other sizes
    }

    /** Applies a truncation of the file to {@code position}; the caller sets the timestamps. */
    public void applyTruncation(int position) {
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

    /**
     * Reads the end of a segment that was closed cleanly, with rebuilt indexes if these are wrong.
     *
     * @return the offset after its last record
     */
    public long readTail() throws IOException {
        return SegmentRepair.readTailOrRebuild(this);
    }

    // ---- state between two starts

    /** Writes the fields that the segment's files do not have, or not without a scan; {@link #readState} reads them. */
    public void writeState(ByteBuffer into) {
        timestamps.write(into);
        into.putInt(bytesSinceIndexEntry);
    }

    /**
     * Reads the fields that {@link #writeState} has written at the last shutdown.
     *
     * @param areTimesRight whether the timestamps include batches whose headers lack the greatest timestamp
     */
    public void readState(ByteBuffer from, boolean areTimesRight) {
        timestamps.read(from, areTimesRight);
        bytesSinceIndexEntry = from.getInt();
    }

    // ---- files

    public SegmentFiles files() {
        return files;
    }

    public OffsetIndex offsetIndex() throws IOException {
        if (offsetIndex == null)
            offsetIndex = new OffsetIndex(files, baseOffset);
        return offsetIndex;
    }

    public TimeIndex timeIndex() throws IOException {
        if (timeIndex == null)
            timeIndex = new TimeIndex(files, baseOffset);
        return timeIndex;
    }

    /** The heap in bytes that the indexes use for entries that are not written yet. */
    public int indexBufferBytes() {
        return (offsetIndex == null ? 0 : offsetIndex.file().bufferBytes())
                + (timeIndex == null ? 0 : timeIndex.file().bufferBytes());
    }

    /** Syncs the offset index and the time index to disk. */
    public void forceIndexes() throws IOException {
        offsetIndex().file().force();
        timeIndex().file().force();
    }

    /** Empties the offset index and the time index, for an {@link IndexBuilder}. */
    public void clearIndexes() throws IOException {
        offsetIndex().file().truncate(0);
        timeIndex().file().truncate(0);
    }

    /** Returns the open log file; a caller that keeps it must retain it. */
    public SharedFile openLog(boolean forAppend) throws IOException {
        touch();
        SharedFile file = log;
        if (file != null && forAppend && !openForAppend) {
            file.release();
            file = null;
        }
        if (file == null) {
            Disk.Mode mode = forAppend ? Disk.Mode.APPEND : Disk.Mode.READ;
            file = open(mode);
            log = file;
            openForAppend = forAppend;
        }
        return file;
    }

    /** A missing file is damage of its segment, not a failure of the disk. */
    private SharedFile open(Disk.Mode mode) throws IOException {
        try {
            return files.open(path(), mode);
        } catch (NoSuchFileException missing) {
            throw new DamagedLogException(new Damage(path(), 0, baseOffset, "its file is missing"));
        }
    }

    /** Sets new file names after a rename; no file may be open. */
    public void renamed(SegmentFiles newNames) {
        files = newNames;
    }

    /** Writes the buffered index entries, and closes all files and indexes. */
    public void closeFiles() throws IOException {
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
    public void untrack() {
        files.environment().openFiles().remove(lastUse);
    }

    /** Closes all files and indexes without writing: for a segment that is deleted, or whose disk has failed. */
    public void release() {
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
        if (transactionSummary != TransactionIndexSummary.NONE)
            transactionSummary = null;
    }

    private void touch() {
        files.environment().openFiles().touch(lastUse, files.environment().clock().monotonicNanos());
    }
}
