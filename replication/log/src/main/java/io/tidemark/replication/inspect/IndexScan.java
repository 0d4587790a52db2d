package io.tidemark.replication.inspect;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.log.segment.OffsetIndex;
import io.tidemark.replication.log.segment.TimeIndex;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.TransactionIndex;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of one index file from the first to the last, in blocks of bounded size. Changes nothing and
 * validates nothing: the caller checks whether the entries are in order and what they point to. Owned by one thread;
 * blocks.
 */
public final class IndexScan implements AutoCloseable {
    private static final int ENTRIES_PER_READ = 512;

    private final LogFileKind kind;
    private final long baseOffset;
    private final int width;
    private final long size;
    private final @Nullable DiskFile file;
    private final ByteBuffer block;
    private long blockStart;
    private long next;
    private int at;

    private IndexScan(LogFileKind kind, long baseOffset, long size, @Nullable DiskFile file) {
        this.kind = kind;
        this.baseOffset = baseOffset;
        this.width = widthOf(kind);
        this.size = size;
        this.file = file;
        this.block = ByteBuffer.allocate(ENTRIES_PER_READ * width).limit(0);
    }

    /**
     * Opens an index.
     *
     * @param kind one of the three kinds of index
     * @param baseOffset the segment's base offset
     */
    public static IndexScan open(Disk disk, Path path, LogFileKind kind, long baseOffset) throws IOException {
        long size = disk.size(path);
        return new IndexScan(kind, baseOffset, size, size == 0 ? null : disk.open(path, Disk.Mode.READ));
    }

    private static int widthOf(LogFileKind kind) {
        return switch (kind) {
            case OFFSET_INDEX -> OffsetIndex.ENTRY_BYTES;
            case TIME_INDEX -> TimeIndex.ENTRY_BYTES;
            case TRANSACTION_INDEX -> TransactionIndex.ENTRY_BYTES;
            case LOG, SNAPSHOT -> throw new IllegalArgumentException(kind + " is not an index");
        };
    }

    /** Advances to the next entry; returns false at the end of the file as it was when opened. */
    public boolean next() throws IOException {
        DiskFile open = file;
        if (open == null || next + width > size)
            return false;
        if (next + width > blockStart + block.limit()) {
            block.clear();
            blockStart = next;
            open.read(block, next);
            block.flip();
            if (block.limit() < width)
                return false;
        }
        at = (int) (next - blockStart);
        next += width;
        return true;
    }

    /** The entry's position in the file. */
    public long filePosition() {
        return next - width;
    }

    /** The number of bytes after the last whole entry. */
    public int bytesLeftOver() {
        return (int) (size % width);
    }

    /** The offset of an entry of the offset index or the time index. */
    public long offset() {
        return baseOffset + (kind == LogFileKind.TIME_INDEX ? TimeIndex.OFFSET.of(block, at)
                : OffsetIndex.OFFSET.of(block, at));
    }

    /** The segment position of an entry of the offset index. */
    public int position() {
        return (int) OffsetIndex.POSITION.of(block, at);
    }

    /** The timestamp of an entry of the time index. */
    public long timestampMs() {
        return TimeIndex.TIMESTAMP.of(block, at);
    }

    /** The entry of a transaction index. */
    public AbortedTransaction aborted() {
        return TransactionIndex.entry(block, at);
    }

    /** Whether the entry is all zeros: Kafka preallocates its indexes and truncates them at a clean shutdown. */
    public boolean isBlank() {
        for (int i = 0; i < width; i++) {
            if (block.get(at + i) != 0)
                return false;
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        if (file != null)
            file.close();
    }
}
