package io.tidemark.common.port;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.List;

/**
 * An open file. Reading and {@link #force} are safe on any thread and beside anything else; only one thread at a time,
 * through only one of the open {@code DiskFile}s of a file, may append and truncate. It keeps referring to the same
 * bytes when the file is renamed, replaced or deleted. A closed file throws
 * {@link java.nio.channels.ClosedChannelException}; a file that was opened for reading refuses to append or truncate
 * ({@link java.nio.channels.NonWritableChannelException}).
 */
public interface DiskFile extends AutoCloseable {
    /** The result of {@link #cachedBytes} on a system that does not tell. */
    long UNKNOWN = -1;

    /** The file of the operating system or the simulation; another one than this if this only adds to it. */
    default DiskFile source() {
        return this;
    }

    /** The file's length in bytes. */
    long size() throws IOException;

    /**
     * Appends the remaining bytes of {@code buffers[from]} to {@code buffers[from + count - 1]} in one
     * gathering write where the system can, in several where it must, and leaves the buffers' positions at
     * their limits. When it fails, a part may have been written; on a full disk, that is what is before the positions.
     */
    void append(ByteBuffer[] buffers, int from, int count) throws IOException;

    /** Appends the remaining bytes of {@code buffer}; otherwise as {@link #append(ByteBuffer[], int, int)}. */
    void append(ByteBuffer buffer) throws IOException;

    /**
     * Reads from {@code position} until {@code target} is full or the file ends, and moves the target's
     * position past what was read.
     *
     * @return how many bytes were read; fewer than were asked for only at the end of the file
     */
    int read(ByteBuffer target, long position) throws IOException;

    /**
     * Sends bytes to a channel without copying them through this process where the system can (sendfile).
     *
     * @return how many bytes the channel took, from 0 to {@code count}
     */
    long transferTo(long position, long count, WritableByteChannel target) throws IOException;

    /**
     * Writes the remaining bytes of {@code source} at {@code position}, over what is there; the file grows if they
     * reach beyond its end. Leaves the place for the next append unchanged, so it must not be used on a file that grows
     * by appends meanwhile, except within its present size. When it fails, a part may have been written.
     */
    void overwrite(ByteBuffer source, long position) throws IOException;

    /** As {@link #overwrite(ByteBuffer, long)}, for the bytes of several buffers in a row. */
    default void overwrite(List<ByteBuffer> sources, long position) throws IOException {
        long at = position;
        for (ByteBuffer each : sources) {
            int bytes = each.remaining();
            overwrite(each, at);
            at += bytes;
        }
    }

    /** Cuts the file to {@code size} bytes; does nothing where it is not longer. */
    void truncate(long size) throws IOException;

    /**
     * Makes the file's bytes and its length survive a power failure (fdatasync). When it fails, everything that was
     * written since the last success may be lost, even after a later success: the system may have dropped those pages,
     * though reads still return them.
     */
    void force() throws IOException;

    /**
     * Writes the dirty pages of a range to the disk and waits for that, where the system can (sync_file_range). It makes
     * nothing durable. A failure counts as one of {@link #force}, which will not report it again. Safe on any thread
     * that keeps the file open meanwhile, like the other methods for the page cache.
     */
    default void writeBack(long position, long length) throws IOException {}

    /**
     * Returns how many bytes at the beginning of a range are in the page cache, or {@link #UNKNOWN}. It never waits for
     * the disk. Bytes beyond the end of the file may count as missing. If Linux refuses the question, all count as
     * cached, which costs less than loading them all.
     */
    default long cachedBytes(long position, long length) throws IOException {
        return length;
    }

    /**
     * Returns the position from which on this process has the bytes in its own memory. They must be {@linkplain #read read},
     * since the {@link #source} may lack them. It never decreases unless the file is truncated.
     */
    default long bufferedFrom() {
        return Long.MAX_VALUE;
    }

    /** Removes the clean pages that lie wholly in a range from the page cache, where the system can. May block. */
    default void evict(long position, long length) throws IOException {}

    /** Makes reads through this open file load only what they ask for, where the system can. */
    default void disableReadAhead() throws IOException {}

    @Override
    void close() throws IOException;
}
