package io.tidemark.common.system;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A file that is read from and appended to on the disk itself (O_DIRECT): it finds bytes that have rotted there although
 * the page cache has them intact, and takes no room in that cache. The system requires whole blocks at aligned addresses,
 * so each operation goes through a buffer that it borrows. A reader may see zeros at the end while an append runs.
 */
final class DirectDiskFile implements DiskFile {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final int MAX_BLOCK_BYTES = 1 << 16;

    /** More than the threads of a node that use such files at once. */
    private static final int MAX_FREE_BUFFERS = 32;

    /** The option O_DIRECT, which is an extension of the JDK; null if this one does not have it. */
    private static final @Nullable OpenOption DIRECT = directOption();

    /** The buffers that are not in use: the system frees direct memory only with the next garbage collection. */
    private static final Queue<ByteBuffer> FREE_BUFFERS = new ArrayBlockingQueue<>(MAX_FREE_BUFFERS);

    private final FileChannel channel;
    private final int blockBytes;

    private DirectDiskFile(FileChannel channel, int blockBytes) {
        this.channel = channel;
        this.blockBytes = blockBytes;
    }

    private static @Nullable OpenOption directOption() {
        try {
            for (Object each : Class.forName("com.sun.nio.file.ExtendedOpenOption").getEnumConstants()) {
                if (each instanceof OpenOption option && option.toString().equals("DIRECT"))
                    return option;
            }
            return null;
        } catch (ClassNotFoundException missing) {
            return null;
        }
    }

    /** Opens a file; returns null if its file system does not support this. */
    static @Nullable DirectDiskFile open(Path path, OpenOption... options) throws IOException {
        FileChannel channel = null;
        DirectDiskFile opened = null;
        try {
            if (DIRECT == null)
                return null;
            Set<OpenOption> all = new HashSet<>(List.of(options));
            all.add(DIRECT);
            channel = FileChannel.open(path, all, FileModes.attributesOfNew(path));
            long block = Files.getFileStore(path).getBlockSize();
            if (Long.bitCount(block) != 1 || block > MAX_BLOCK_BYTES)
                return null;
            DirectDiskFile file = new DirectDiskFile(channel, (int) block);
            file.read(ByteBuffer.allocate(1), 0); // some file systems support only the opening
            opened = file;
            return opened;
        } catch (NoSuchFileException missing) {
            throw missing;
        } catch (IOException | UnsupportedOperationException unsupported) {
            return null;
        } finally {
            if (channel != null && opened == null)
                channel.close();
        }
    }

    int blockBytes() {
        return blockBytes;
    }

    private static ByteBuffer borrowBuffer() {
        ByteBuffer free = FREE_BUFFERS.poll();
        return free != null ? free
                : ByteBuffer.allocateDirect(BUFFER_BYTES + MAX_BLOCK_BYTES).alignedSlice(MAX_BLOCK_BYTES);
    }

    /** Limits a buffer to the blocks that hold so many bytes, or to its capacity. */
    private ByteBuffer blocksFor(ByteBuffer buffer, long bytes) {
        return buffer.clear()
                .limit((int) Math.min(buffer.capacity(), Math.ceilDiv(bytes, blockBytes) * blockBytes));
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        int start = target.position();
        ByteBuffer buffer = borrowBuffer();
        try {
            while (target.hasRemaining()) {
                long at = position + target.position() - start;
                int skipped = (int) (at % blockBytes);
                int read = channel.read(blocksFor(buffer, (long) skipped + target.remaining()), at - skipped);
                if (read <= skipped)
                    break;
                target.put(buffer.slice(skipped, Math.min(read - skipped, target.remaining())));
            }
        } finally {
            FREE_BUFFERS.offer(buffer);
        }
        return target.position() - start;
    }

    @Override
    public void append(ByteBuffer[] buffers, int from, int count) throws IOException {
        for (int i = from; i < from + count; i++)
            append(buffers[i]);
    }

    /** Writes whole blocks, the present last one again if it is not full, and cuts off what is too much. */
    @Override
    public void append(ByteBuffer source) throws IOException {
        long size = channel.size();
        ByteBuffer buffer = borrowBuffer();
        try {
            while (source.hasRemaining()) {
                int kept = (int) (size % blockBytes);
                if (kept > 0)
                    channel.read(blocksFor(buffer, kept), size - kept);
                int count = Math.min(source.remaining(), buffer.capacity() - kept);
                blocksFor(buffer, kept + count).put(kept, source, source.position(), count);
                while (buffer.hasRemaining())
                    channel.write(buffer, size - kept + buffer.position());
                source.position(source.position() + count);
                size += count;
            }
        } finally {
            FREE_BUFFERS.offer(buffer);
            channel.truncate(size);
        }
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException("a file opened for direct I/O cannot be transferred");
    }

    @Override
    public void overwrite(ByteBuffer source, long position) throws IOException {
        if (!source.isDirect() || source.alignmentOffset(source.position(), blockBytes) != 0) {
            overwrite(List.of(source), position);
            return;
        }
        for (long at = position; source.hasRemaining();)
            at += channel.write(source, at);
    }

    /** The position and the number of bytes must be multiples of the block size. */
    @Override
    public void overwrite(List<ByteBuffer> sources, long position) throws IOException {
        ByteBuffer buffer = borrowBuffer().clear();
        try {
            long at = position;
            for (ByteBuffer source : sources) {
                while (source.hasRemaining()) {
                    int count = Math.min(source.remaining(), BUFFER_BYTES - buffer.position());
                    buffer.put(source.slice(source.position(), count));
                    source.position(source.position() + count);
                    if (buffer.position() == BUFFER_BYTES)
                        at = drain(buffer, at);
                }
            }
            drain(buffer, at);
        } finally {
            FREE_BUFFERS.offer(buffer);
        }
    }

    /** Writes and clears a buffer; returns the position after its bytes. */
    private long drain(ByteBuffer buffer, long position) throws IOException {
        long end = position + buffer.flip().remaining();
        while (buffer.hasRemaining())
            channel.write(buffer, position + buffer.position());
        buffer.clear();
        return end;
    }

    @Override
    public void truncate(long size) throws IOException {
        channel.truncate(size);
    }

    @Override
    public void force() throws IOException {
        channel.force(false);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
