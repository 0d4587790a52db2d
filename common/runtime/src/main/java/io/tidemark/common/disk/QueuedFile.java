package io.tidemark.common.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that a shard opens, appends to and truncates through a {@link WriteQueue}. Any other call first waits for those
 * writes, unless it reads only bytes that they do not change. As thread-safe as any {@link DiskFile}.
 */
final class QueuedFile implements DiskFile {
    /** Appends are copied, since their callers reuse the buffers. One piece is written while the next one is copied. */
    private static final int PIECE_BYTES = 128 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(QueuedFile.class);

    /** Opens the file; may block. */
    interface FileOpener {
        DiskFile open() throws IOException;
    }

    private final Path path;
    private final WriteQueue queue;
    /** The writes that have not succeeded yet, and the truncations among them. */
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicInteger pendingTruncations = new AtomicInteger();
    /** The owner and each queued write use the file, and the last of them closes it. */
    private final AtomicInteger users = new AtomicInteger(1);
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final AtomicLong writtenSize = new AtomicLong();
    private volatile @Nullable DiskFile file;

    QueuedFile(Path path, WriteQueue queue, FileOpener opener) throws IOException {
        this.path = path;
        this.queue = queue;
        enqueue(Unpooled.EMPTY_BUFFER, () -> {
            file = opener.open();
            writtenSize.set(opened().size());
        });
    }

    @Override
    public void append(ByteBuffer buffer) throws IOException {
        append(new ByteBuffer[] {buffer}, 0, 1);
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
        long left = 0;
        for (int i = from; i < from + count; i++)
            left += buffers[i].remaining();
        if (isWrittenDirectly()) {
            settled().append(buffers, from, count);
            writtenSize.addAndGet(left);
            return;
        }
        for (int next = from; left > 0; left -= PIECE_BYTES) {
            int size = (int) Math.min(left, PIECE_BYTES);
            ByteBuf piece = queue.isBlocked() ? Unpooled.buffer(size, size)
                    : ByteBufAllocator.DEFAULT.directBuffer(size, size);
            next = fill(piece, buffers, next);
            enqueue(piece, () -> {
                opened().append(piece.nioBuffer());
                writtenSize.addAndGet(size);
            });
        }
    }

    /** Returns the index of the first buffer that has bytes left. */
    private static int fill(ByteBuf piece, ByteBuffer[] buffers, int from) {
        int next = from;
        while (piece.isWritable()) {
            ByteBuffer source = buffers[next];
            int bytes = Math.min(source.remaining(), piece.writableBytes());
            piece.writeBytes(source.slice(source.position(), bytes));
            if (!source.position(source.position() + bytes).hasRemaining())
                next++;
        }
        return next;
    }

    @Override
    public void truncate(long size) throws IOException {
        pendingTruncations.incrementAndGet();
        enqueue(Unpooled.EMPTY_BUFFER, () -> {
            opened().truncate(size);
            writtenSize.accumulateAndGet(size, Math::min);
            pendingTruncations.decrementAndGet();
        });
    }

    /** Other threads than the shard, such as the one that closes the logs, may block and write for themselves. */
    private boolean isWrittenDirectly() {
        return !queue.isOnShard();
    }

    private void enqueue(ByteBuf copy, IoAction write) throws IOException {
        if (isWrittenDirectly()) {
            try {
                awaitWrites();
                write.run();
            } finally {
                copy.release();
            }
            return;
        }
        pending.incrementAndGet();
        users.incrementAndGet();
        queue.add(path, copy.readableBytes(), () -> {
            write.run();
            pending.decrementAndGet();
        }, () -> {
            copy.release();
            release();
        });
    }

    @Override
    public boolean hasIncompleteWrites() {
        return pending.get() > 0;
    }

    private void awaitWrites() throws IOException {
        if (hasIncompleteWrites())
            queue.join();
    }

    private DiskFile opened() throws IOException {
        DiskFile open = file;
        if (open == null)
            throw new ClosedChannelException();
        return open;
    }

    private DiskFile settled() throws IOException {
        awaitWrites();
        return opened();
    }

    private DiskFile settledUpTo(long end) throws IOException {
        return file != null && pendingTruncations.get() == 0 && end <= writtenSize.get() ? opened()
                : settled();
    }

    /** Only bytes that are written are sent through it, so the file is open by then. */
    @Override
    public DiskFile source() {
        return Objects.requireNonNull(file).source();
    }

    @Override
    public long size() throws IOException {
        return settled().size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return settledUpTo(position + target.remaining()).read(target, position);
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        return settledUpTo(position + count).transferTo(position, count, target);
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        settled().overwrite(source, position);
    }

    @Override
    public void force() throws IOException {
        settled().force();
    }

    @Override
    public void writeBack(long position, long length) throws IOException {
        settled().writeBack(position, length);
    }

    @Override
    public void evict(long position, long length) throws IOException {
        settledUpTo(0).evict(position, length);
    }

    @Override
    public void disableReadAhead() throws IOException {
        settledUpTo(0).disableReadAhead();
    }

    @Override
    public long cachedBytes(long position, long length) throws IOException {
        long available = pending.get() == 0 ? length : Math.min(length, writtenSize.get() - position);
        return available <= 0 ? 0 : opened().cachedBytes(position, available);
    }

    @Override
    public void close() {
        if (isClosed.compareAndSet(false, true))
            release();
    }

    private void release() {
        try {
            if (users.decrementAndGet() == 0 && file != null)
                opened().close();
        } catch (IOException e) {
            LOG.warn("Failed to close {}: {}", path, e.toString());
        }
    }
}
