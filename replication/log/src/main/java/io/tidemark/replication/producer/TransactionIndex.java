package io.tidemark.replication.producer;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.OffsetFileName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The aborted transactions whose markers are in one segment, for readers of committed records (KIP-98): the file
 * {@code 00000000000000000123.txnindex} beside the segment, which exists once it has an entry. Kafka's format, entries
 * of 34 bytes in the order of their markers:
 *
 * <pre>
 *   0 version int16 = 0 | 2 producerId int64 | 10 firstOffset int64 | 18 lastOffset int64
 *                                                                  | 26 lastStableOffset int64
 * </pre>
 *
 * <p>Keeps nothing in memory and no file open. If it is damaged, it is rebuilt from the log. All methods block, and
 * none may run concurrently with {@link #append} or another one that changes the file.
 *
 * @param disk the disk that the file is on
 * @param path the file's path
 * @param baseOffset the segment's base offset
 */
public record TransactionIndex(Disk disk, Path path, long baseOffset) {
    public static final String SUFFIX = ".txnindex";

    /** The result of {@link #collect} if the index of the next segment must be read as well. */
    public static final long MORE_SEGMENTS = -1;

    public static final int ENTRY_BYTES = 34;

    private static final int ENTRIES_PER_READ = 128;
    private static final short VERSION = 0;
    private static final int FIRST_OFFSET_AT = 10;
    private static final int LAST_OFFSET_AT = 18;

    /** Returns the index of a segment in a partition's directory. */
    public static TransactionIndex in(Disk disk, Path directory, long baseOffset) {
        return new TransactionIndex(disk, directory.resolve(OffsetFileName.of(baseOffset, SUFFIX)),
                baseOffset);
    }

    private Path directory() {
        return Objects.requireNonNull(path.getParent());
    }

    /**
     * Appends a transaction, whose marker must be after the existing ones. Synced to disk by {@link #force}.
     */
    public void append(AbortedTransaction aborted) throws IOException, CorruptStateFileException {
        ByteBuffer entry = put(ByteBuffer.allocate(ENTRY_BYTES), aborted).flip();
        try (DiskFile file = disk.open(path(), Disk.Mode.APPEND)) {
            requireAfterLast(file, aborted);
            file.append(entry);
        }
    }

    private void requireAfterLast(DiskFile file, AbortedTransaction aborted)
            throws IOException, CorruptStateFileException {
        long count = count(file);
        if (count > 0 && lastOffsetAt(file, count - 1) >= aborted.lastOffset())
            throw new IllegalArgumentException(aborted + " after a marker at "
                    + lastOffsetAt(file, count - 1) + " in " + path());
    }

    /** Replaces all entries, so that a crash leaves the old or the new ones. */
    public void replace(List<AbortedTransaction> all) throws IOException {
        if (all.isEmpty()) {
            reset();
            return;
        }
        ByteBuffer entries = ByteBuffer.allocate(all.size() * ENTRY_BYTES);
        all.forEach(each -> put(entries, each));
        new AtomicFile(disk, path).write(entries.flip());
    }

    private static ByteBuffer put(ByteBuffer into, AbortedTransaction aborted) {
        return into.putShort(VERSION).putLong(aborted.producerId()).putLong(aborted.firstOffset())
                .putLong(aborted.lastOffset()).putLong(aborted.lastStableOffset());
    }

    /** The number of whole entries; 0 if there is no file. */
    public int entryCount() throws IOException {
        try {
            return Math.toIntExact(disk.size(path()) / ENTRY_BYTES);
        } catch (NoSuchFileException nothingAborted) {
            return 0;
        }
    }

    /** Syncs the file to disk; does nothing if there is none. */
    public void force() throws IOException {
        try (DiskFile file = disk.open(path(), Disk.Mode.READ)) {
            file.force();
            disk.syncDirectory(directory());
        } catch (NoSuchFileException nothingAborted) {
            return;
        }
    }

    /**
     * Collects the aborted transactions with records in a range of offsets. To guarantee progress, the result may
     * exceed {@code maxCount} until it is complete for at least one offset.
     *
     * @param fetchOffset the first offset of the range
     * @param upperBoundOffset the end of the range, exclusive
     * @param maxCount the maximal size of {@code into}
     * @param into the list that they are added to
     * @return the offset (exclusive) up to which the result is complete; less than {@code upperBoundOffset} if
     *             {@code maxCount} was reached, and the caller must not read further than that; {@link #MORE_SEGMENTS}
     *             if a later segment may have more
     */
    public long collect(long fetchOffset, long upperBoundOffset, int maxCount, List<AbortedTransaction> into)
            throws IOException, CorruptStateFileException {
        try (DiskFile file = disk.open(path(), Disk.Mode.READ)) {
            long count = count(file);
            ByteBuffer chunk = ByteBuffer.allocate(ENTRIES_PER_READ * ENTRY_BYTES);
            for (long at = firstEndingAtOrAfter(file, count, fetchOffset); at < count;) {
                long read = readEntries(file, at, Math.min(ENTRIES_PER_READ, count - at), chunk);
                for (int i = 0; i < read; i++) {
                    AbortedTransaction aborted = entry(chunk, i * ENTRY_BYTES);
                    if (aborted.firstOffset() < upperBoundOffset)
                        into.add(aborted);
                    if (aborted.lastStableOffset() >= upperBoundOffset)
                        return upperBoundOffset;
                    if (into.size() >= maxCount && aborted.lastStableOffset() > fetchOffset)
                        return aborted.lastStableOffset();
                }
                at += read;
            }
        } catch (NoSuchFileException nothingAborted) {
            return MORE_SEGMENTS;
        }
        return MORE_SEGMENTS;
    }

    /** Reads up to {@code maxCount} entries; none if there is no file. */
    List<AbortedTransaction> read(int from, int maxCount) throws IOException, CorruptStateFileException {
        List<AbortedTransaction> entries = new ArrayList<>();
        try (DiskFile file = disk.open(path(), Disk.Mode.READ)) {
            int count = (int) Math.min(maxCount, count(file) - from);
            ByteBuffer chunk = ByteBuffer.allocate(Math.max(0, count) * ENTRY_BYTES);
            if (count > 0)
                readEntries(file, from, count, chunk);
            for (int i = 0; i < count; i++) entries.add(entry(chunk, i * ENTRY_BYTES));
        } catch (NoSuchFileException nothingAborted) {
            return List.of();
        }
        return Collections.unmodifiableList(entries);
    }

    /**
     * Removes the transactions whose markers are at {@code endOffset} or later, when the log is truncated there. A
     * power failure before {@link #force} may restore them; recovery truncates the index together with the log.
     */
    public void truncateTo(long endOffset) throws IOException, CorruptStateFileException {
        if (!disk.exists(path()))
            return;
        try (DiskFile file = disk.open(path(), Disk.Mode.APPEND)) {
            file.truncate(firstEndingAtOrAfter(file, count(file), endOffset) * ENTRY_BYTES);
        }
    }

    /** Deletes the index, damaged or not, before it is rebuilt. */
    public void reset() throws IOException {
        if (!disk.exists(path()))
            return;
        disk.delete(path());
        disk.syncDirectory(directory());
    }

    /** Reads the whole index, and checks each entry for consistency with the one before and the segment. */
    public void check() throws IOException, CorruptStateFileException {
        try (DiskFile file = disk.open(path(), Disk.Mode.READ)) {
            long count = count(file);
            ByteBuffer chunk = ByteBuffer.allocate(ENTRIES_PER_READ * ENTRY_BYTES);
            long previous = baseOffset - 1;
            long stable = 0;
            for (long at = 0; at < count;) {
                long read = readEntries(file, at, Math.min(ENTRIES_PER_READ, count - at), chunk);
                for (int i = 0; i < read; i++) {
                    AbortedTransaction aborted = entry(chunk, i * ENTRY_BYTES);
                    check(aborted, previous, stable);
                    previous = aborted.lastOffset();
                    if (aborted.lastStableOffset() > previous + 1)
                        stable = Math.max(stable, aborted.lastStableOffset());
                }
                at += read;
            }
        } catch (NoSuchFileException nothingAborted) {
            return;
        }
    }

    /** @param stable the highest last stable offset beyond its marker so far; no later transaction began before it */
    private void check(AbortedTransaction aborted, long previousLastOffset, long stable)
            throws CorruptStateFileException {
        if (aborted.producerId() < 0 || aborted.firstOffset() < stable
                || aborted.firstOffset() >= aborted.lastOffset()
                || aborted.lastOffset() <= previousLastOffset)
            throw new CorruptStateFileException(path(), aborted + " cannot be in segment " + baseOffset
                    + " after a marker at " + previousLastOffset);
    }

    private long count(DiskFile file) throws IOException, CorruptStateFileException {
        long size = file.size();
        if (size % ENTRY_BYTES != 0)
            throw new CorruptStateFileException(path(), size + " bytes are not entries of " + ENTRY_BYTES);
        return size / ENTRY_BYTES;
    }

    /**
     * Returns the index of the first entry whose marker is at {@code offset} or later; {@code count} if there is none.
     */
    private long firstEndingAtOrAfter(DiskFile file, long count, long offset)
            throws IOException, CorruptStateFileException {
        long low = 0;
        long high = count;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (lastOffsetAt(file, middle) < offset)
                low = middle + 1;
            else
                high = middle;
        }
        return low;
    }

    private long lastOffsetAt(DiskFile file, long index) throws IOException, CorruptStateFileException {
        ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES);
        readEntries(file, index, 1, entry);
        return entry.getLong(LAST_OFFSET_AT);
    }

    private long readEntries(DiskFile file, long index, long count, ByteBuffer into)
            throws IOException, CorruptStateFileException {
        into.clear().limit((int) count * ENTRY_BYTES);
        if (file.read(into, index * ENTRY_BYTES) != into.limit())
            throw new CorruptStateFileException(path(),
                    "ends within entry " + index + " to " + (index + count));
        for (int at = 0; at < into.limit(); at += ENTRY_BYTES) {
            if (into.getShort(at) != VERSION)
                throw new CorruptStateFileException(path(),
                        "entry version " + into.getShort(at) + ", not " + VERSION);
        }
        return count;
    }

    public static AbortedTransaction entry(ByteBuffer chunk, int at) {
        return new AbortedTransaction(chunk.getLong(at + 2), chunk.getLong(at + FIRST_OFFSET_AT),
                chunk.getLong(at + LAST_OFFSET_AT), chunk.getLong(at + LAST_OFFSET_AT + 8));
    }
}
