package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.pages.CachedPages;
import io.tidemark.replication.pages.ReadPriority;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A range of a segment's file that contains record batches; the last one may be partial, as Kafka's protocol allows.
 * Keeps the file open, even if the segment is deleted meanwhile, until it is released, which must happen once. May be
 * read and released on any thread.
 *
 * @param file the file, which this region retains
 * @param position its position in the file
 * @param bytes its size
 * @param endOffset the end of its segment for the reader: records from this offset on are in another segment, or are
 *     not visible yet. After a read of whole batches, the offset that follows them
 * @param tail verifies the records that were found in the log's tail, once they have left it; null if there are none
 */
public record LogRegion(SharedFile file, int position, int bytes, long endOffset,
        @Nullable TailVerification tail) {
    /** The JDK keeps a direct buffer as large as a thread's largest read, so copies are read in slices. */
    private static final int SLICE_BYTES = 256 << 10;

    /** Creates a region whose records are verified, or are verified by their reader. */
    public LogRegion(SharedFile file, int position, int bytes, long endOffset) {
        this(file, position, bytes, endOffset, null);
    }

    /** The open file; the network sends from the channel of its source, an {@code OsDiskFile}. */
    public DiskFile openFile() {
        return file.file();
    }

    /**
     * Reads the region into a buffer, which must have room for it.
     *
     * @throws EOFException if another program has truncated the file
     */
    public void read(ByteBuffer target) throws IOException {
        read(target, 0, bytes);
    }

    /**
     * Reads {@code count} bytes of the region from {@code from} on into a buffer, which must have room for them.
     *
     * @throws EOFException if another program has truncated the file
     */
    public void read(ByteBuffer target, int from, int count) throws IOException {
        long start = (long) position + from;
        readFile(target, start, count);
        // Asked afterwards, since records can leave the tail during the read.
        while (tail != null && tail.isDue(start, start + count)) {
            tail.run();
            readFile(target, start, count);
        }
        target.position(target.position() + count);
    }

    /** Returns the region's bytes in a new buffer. */
    public ByteBuffer copy() throws IOException {
        return copy(ByteBuffer.allocate(bytes), bytes);
    }

    /** Returns the first {@code count} bytes: in {@code reusable} if that has room, or else in a new buffer. */
    public ByteBuffer copy(ByteBuffer reusable, int count) throws IOException {
        ByteBuffer copy = reusable.capacity() < count ? ByteBuffer.allocate(count) : reusable.clear();
        while (copy.position() < count)
            read(copy, copy.position(), Math.min(SLICE_BYTES, count - copy.position()));
        return copy.flip();
    }

    private void readFile(ByteBuffer target, long start, int count) throws IOException {
        int from = target.position();
        int read = file.file().read(target.remaining() == count ? target : target.slice(from, count), start);
        target.position(from);
        if (read < count)
            throw new EOFException("a segment was truncated");
    }

    /**
     * Returns whether a part of the region can be read without waiting for the disk, and needs no verification.
     *
     * @throws IOException if its load has failed
     */
    public boolean isCached(int from, int count) throws IOException {
        CachedPages pages = file.pages();
        long start = (long) position + from;
        return pages == null || (pages.isCached(start, start + count)
                && (tail == null || !tail.isDue(start, start + count)));
    }

    /** Returns whether the whole region is in the tail of its log, which is in this process's memory. */
    public boolean isBuffered() {
        return file.file().bufferedFrom() <= position;
    }

    /** Returns whether the region is cached from a position on; false after a failed load. */
    public boolean isCachedFrom(int from) {
        try {
            return isCached(from, bytes - from);
        } catch (IOException e) {
            return false;
        }
    }

    /** Loads a part that is not cached, and runs {@code then} on the calling shard. It may be released meanwhile. */
    public void load(int from, int count, ReadPriority priority, Shard shard, Runnable then) {
        CachedPages pages = Objects.requireNonNull(file.retain().pages());
        pages.threads().run(priority, buffer -> {
            pages.load((long) position + from, (long) position + from + count, buffer);
            if (tail != null)
                tail.run(buffer);
            file.release();
        }, shard, then);
    }

    /** Runs {@code then} on the calling shard, after a load if the region needs one. Its read reports a failed load. */
    public void whenCached(ReadPriority priority, Shard shard, Runnable then) {
        if (isCachedFrom(0))
            then.run();
        else
            load(0, bytes, priority, shard, then);
    }

    /** Returns a part of this region, which must be released too. */
    public LogRegion retainedSlice(int from, int count) {
        return new LogRegion(file.retain(), position + from, count, endOffset, tail);
    }

    public void release() {
        file.release();
    }
}
