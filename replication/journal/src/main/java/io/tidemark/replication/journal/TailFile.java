package io.tidemark.replication.journal;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A file of a log as a shard has opened it. Appends only copy into memory, and a crash loses them until a {@link #commit}
 * has completed. Truncating, overwriting and forcing block, and are for other threads.
 */
public final class TailFile implements DiskFile {
    private final LogTail log;
    private final FileTail tail;
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /** @param tail has counted this as a user */
    TailFile(LogTail log, FileTail tail) {
        this.log = log;
        this.tail = tail;
    }

    /** Stores all that was appended to this file and to those that its log has opened before. Does not block. */
    public void commit(Commit commit) {
        log.commit(tail, commit);
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) {
        for (int i = from; i < from + count; i++)
            tail.append(buffers[i]);
        log.changed();
    }

    @Override
    public void append(ByteBuffer buffer) {
        tail.append(buffer);
        log.changed();
    }

    @Override
    public long size() {
        return tail.size();
    }

    @Override
    public long bufferedFrom() {
        return tail.bufferedFrom();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return tail.read(target, position);
    }

    /** The caller has found the bytes in the page cache, so the file is open. */
    @Override
    public DiskFile source() {
        return tail.requireOpen().source();
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        log.settle();
        return tail.opened().transferTo(position, count, target);
    }

    @Override
    public long cachedBytes(long position, long length) throws IOException {
        return tail.cachedBytes(position, length);
    }

    @Override
    public void evict(long position, long length) throws IOException {
        if (bufferedFrom() > 0)
            tail.opened().evict(position, length);
    }

    @Override
    public void disableReadAhead() throws IOException {
        if (bufferedFrom() > 0)
            tail.opened().disableReadAhead();
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        log.beforeOverwrite(tail.path());
        tail.opened().overwrite(source, position);
    }

    @Override
    public void truncate(long size) throws IOException {
        if (size < tail.size())
            log.truncate(tail, size);
    }

    @Override
    public void force() throws IOException {
        log.settle();
        log.writer().force(tail.opened());
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true))
            log.release(tail);
    }
}
