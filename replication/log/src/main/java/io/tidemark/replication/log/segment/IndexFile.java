package io.tidemark.replication.log.segment;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.record.SharedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Entries of fixed width in ascending order that are only appended: the common part of the offset index and the time
 * index. The newest entries are buffered in memory and written in groups, since a write for each would cost as much as
 * the record batch that it points to; recovery restores entries that a crash has lost. A search reads blocks of the
 * file; none of the file is cached.
 */
public final class IndexFile {
    /** The maximal number of buffered entries. */
    static final int MAX_PENDING = 512;

    private static final int FIRST_PENDING = 16;

    /** The number of entries that a search reads around the expected position of the key. */
    private static final int FIRST_PROBE = 64;

    /** A field whose values ascend from entry to entry. */
    public record Field(int at, boolean isLong) {
        public long of(ByteBuffer entries, int entryAt) {
            return isLong ? entries.getLong(entryAt + at) : entries.getInt(entryAt + at);
        }
    }

    private final SegmentFiles files;
    private final long baseOffset;
    private final String suffix;
    private final int width;
    private final int perBlock;
    private int written;
    private @Nullable ByteBuffer pending;

    /** The first and the last written entry, for estimating the position of a key. */
    private @Nullable ByteBuffer ends;
    private int endsOf;

    private @Nullable SharedFile open;
    private boolean openForAppend;

    /** Opens the index with the entries of its file; a missing file has none. */
    IndexFile(SegmentFiles files, long baseOffset, String suffix, int width) throws IOException {
        this.files = files;
        this.baseOffset = baseOffset;
        this.suffix = suffix;
        this.width = width;
        this.perBlock = LogEnvironment.SCRATCH_BYTES / width;
        Disk disk = files.environment().disk();
        Path path = path();
        files.environment().coldReads().requireName(path);
        this.written = disk.exists(path) ? (int) (disk.size(path) / width) : 0;
    }

    Path path() {
        return files.path(baseOffset, suffix);
    }

    int count() {
        return written + pendingCount();
    }

    /** Returns the buffer for the next entry, at its position. */
    ByteBuffer next() throws IOException {
        ByteBuffer buffer = pending;
        if (buffer == null) {
            buffer = ByteBuffer.allocate(FIRST_PENDING * width);
            pending = buffer;
        } else if (!buffer.hasRemaining()) {
            if (buffer.capacity() >= MAX_PENDING * width) {
                write();
            } else {
                buffer = ByteBuffer.allocate(buffer.capacity() * 2).put(buffer.flip());
                pending = buffer;
            }
        }
        return buffer;
    }

    /** Writes the buffered entries. */
    void write() throws IOException {
        ByteBuffer buffer = pending;
        if (buffer == null || buffer.position() == 0)
            return;
        int entries = buffer.position() / width;
        DiskFile file = file(true);
        buffer.flip();
        file.append(buffer);
        buffer.clear();
        written += entries;
    }

    /**
     * Creates an empty file if there is none: Kafka recovers a segment that lacks one of its indexes, and its
     * kafka-dump-log fails on it.
     */
    void createIfMissing() throws IOException {
        if (!files.environment().disk().exists(path()))
            file(true);
    }

    /** Returns a field of the entry {@code index}, from 0 to {@code count() - 1}. */
    long get(int index, Field field) throws IOException {
        if (index >= written) {
            ByteBuffer buffer = pending;
            if (buffer == null)
                throw new IndexOutOfBoundsException(index);
            return field.of(buffer, (index - written) * width);
        }
        return field.of(readBlock(index, index + 1), 0);
    }

    /** Returns the last entry whose field is not greater than {@code key}, or -1 if there is none. */
    int floor(long key, Field field) throws IOException {
        return (int) search(key, field, null);
    }

    /** Returns another field of the entry that {@link #floor} finds, or -1, without reading the entry again. */
    long floorValue(long key, Field field, Field wanted) throws IOException {
        return search(key, field, wanted);
    }

    private long search(long key, Field field, @Nullable Field wanted) throws IOException {
        ByteBuffer buffer = pending;
        int waiting = pendingCount();
        if (buffer != null && waiting > 0 && field.of(buffer, 0) <= key) {
            int at = floorIn(buffer, waiting, key, field);
            return wanted == null ? written + at : wanted.of(buffer, at * width);
        }
        return searchWritten(key, field, wanted);
    }

    /** Interpolation search first, as if keys were evenly distributed; then a binary search with larger blocks. */
    private long searchWritten(long key, Field field, @Nullable Field wanted) throws IOException {
        int low = 0;
        int high = written;
        int probe = guess(key, field);
        int entries = FIRST_PROBE;
        while (low < high) {
            int from = Math.max(low, Math.min(probe - entries / 2, high - entries));
            int to = Math.min(from + entries, high);
            ByteBuffer block = readBlock(from, to);
            if (key < field.of(block, 0)) {
                high = from;
            } else if (to == high || key < field.of(block, (to - from - 1) * width)) {
                int at = floorIn(block, to - from, key, field);
                return wanted == null ? from + at : wanted.of(block, at * width);
            } else {
                low = to - 1;
            }
            probe = (low + high) >>> 1;
            entries = perBlock;
        }
        return -1;
    }

    private int guess(long key, Field field) throws IOException {
        if (written <= FIRST_PROBE)
            return 0;
        ByteBuffer known = ends();
        long first = field.of(known, 0);
        long last = field.of(known, width);
        if (key <= first || last <= first)
            return 0;
        return (int) Math.min(written - 1.0, (double) (key - first) / (last - first) * written);
    }

    private ByteBuffer ends() throws IOException {
        ByteBuffer known = ends;
        if (known == null || endsOf != written) {
            known = ByteBuffer.allocate(2 * width);
            known.put(readBlock(0, 1).flip()).put(readBlock(written - 1, written).flip());
            ends = known;
            endsOf = written;
        }
        return known;
    }

    private int floorIn(ByteBuffer entries, int count, long key, Field field) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (field.of(entries, middle * width) <= key)
                low = middle + 1;
            else
                high = middle;
        }
        return low - 1;
    }

    /** Reads the written entries from {@code from} to {@code to - 1} into the scratch buffer. */
    private ByteBuffer readBlock(int from, int to) throws IOException {
        ByteBuffer block = files.environment().scratch().limit((to - from) * width);
        int read = files.environment().coldReads().scan(shared(false), (long) written * width)
                .read(block, (long) from * width, block.limit());
        if (read < block.limit())
            throw new IOException("the index " + path() + " was truncated");
        return block;
    }

    /** Removes the entries from {@code count} on. */
    void truncate(int count) throws IOException {
        int waiting = pendingCount();
        ByteBuffer buffer = pending;
        ends = null;
        if (buffer != null && waiting > 0)
            buffer.position(Math.max(0, Math.min(waiting, count - written)) * width);
        if (count < written) {
            file(true).truncate((long) count * width);
            written = count;
        }
    }

    /** Syncs all entries to disk. */
    void force() throws IOException {
        write();
        if (written > 0)
            file(true).force();
    }

    /** Writes the buffered entries, closes the file and frees the buffer. */
    void closeFile() throws IOException {
        write();
        pending = null;
        release();
    }

    void release() {
        SharedFile file = open;
        open = null;
        if (file != null)
            file.release();
    }

    /** The size in bytes of the buffer for entries that are not written yet. */
    int bufferBytes() {
        ByteBuffer buffer = pending;
        return buffer == null ? 0 : buffer.capacity();
    }

    private int pendingCount() {
        ByteBuffer buffer = pending;
        return buffer == null ? 0 : buffer.position() / width;
    }

    private void removeTornEntry(DiskFile file) throws IOException {
        files.environment().disk().blockShard(() -> file.truncate((long) written * width));
    }

    private DiskFile file(boolean forAppend) throws IOException {
        return shared(forAppend).file();
    }

    private SharedFile shared(boolean forAppend) throws IOException {
        SharedFile file = open;
        if (file != null && forAppend && !openForAppend) {
            release();
            file = null;
        }
        if (file == null) {
            Disk.Mode mode = forAppend ? Disk.Mode.APPEND : Disk.Mode.READ;
            file = files.open(path(), mode);
            if (forAppend)
                removeTornEntry(file.file());
            open = file;
            openForAppend = forAppend;
        }
        return file;
    }
}
