package io.tidemark.replication.directory;

import io.tidemark.replication.record.LogRegion;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Copies chunks of a log to another log directory, one after the other, on I/O threads. It reuses a buffer of one
 * chunk, and allocates a larger one only for a larger batch. Both are in the heap: direct ones would pile up while a
 * directory is drained.
 */
public final class LogChunkCopier {
    /** The size of a chunk in bytes; a single batch may be larger. */
    public static final int CHUNK_BYTES = 1 << 20;

    /** The copy is flushed after this many bytes, so that the last flush is short. */
    static final long FLUSH_BYTES = 64L << 20;

    /** Reading the source log failed, as opposed to writing the copy. */
    public static final class SourceFailed extends IOException {
        private static final long serialVersionUID = 1L;

        SourceFailed(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private final LogMove move;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long unflushed;

    public LogChunkCopier(LogMove move) {
        this.move = move;
    }

    /** Returns how many bytes were copied since the last flush. */
    public long unflushedBytes() {
        return unflushed;
    }

    /** Copies a region of the log's file and releases it. */
    public void copy(LogRegion region) throws IOException {
        ByteBuffer batches = read(region);
        move.append(batches);
        unflushed += region.bytes();
        if (unflushed >= FLUSH_BYTES || move.isFlushDue())
            flush();
    }

    public void flush() {
        move.flush();
        unflushed = 0;
    }

    private ByteBuffer read(LogRegion region) throws IOException {
        try {
            ByteBuffer into = region.bytes() > CHUNK_BYTES ? ByteBuffer.allocate(region.bytes())
                    : chunk();
            region.read(into);
            return into.flip();
        } catch (EOFException shortened) {
            throw shortened;
        } catch (IOException e) {
            throw new SourceFailed(e);
        } finally {
            region.release();
        }
    }

    private ByteBuffer chunk() {
        if (buffer.capacity() == 0)
            buffer = ByteBuffer.allocate(CHUNK_BYTES);
        return buffer.clear();
    }
}
