package io.tidemark.broker.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the requests of a writer that has disconnected in its socket while the connection is paused. Netty's epoll
 * transport would read them all at once, which is megabytes for each connection, outside of every limit on memory. Its
 * loop ends only at an empty read, so this class gives it a buffer without room. Netty then stops polling the socket
 * for good, and this class reads the rest, all of which has arrived. Owned by the connection's shard.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close closes the channel, which is handled.
final class SocketDrain extends ChannelOutboundHandlerAdapter {

    private static final int READ_BYTES = 64 << 10;
    private static final int READS_PER_TURN = 16;

    /** Limits the system calls of {@link #checkPeer} on a busy connection. */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Channel channel;
    private final Shard shard;
    private final BooleanSupplier isWriter;
    /** Null with other transports than epoll. */
    private final @Nullable KernelSocket socket;
    private volatile boolean hasPeerClosed;
    private long nextCheckNanos = Long.MIN_VALUE;
    /** Whether this class reads the socket instead of Netty. */
    private boolean isDraining;
    private boolean isReadScheduled;

    SocketDrain(Channel channel, Shard shard, BooleanSupplier isWriter) {
        this.channel = channel;
        this.shard = shard;
        this.isWriter = isWriter;
        socket = KernelSocket.of(channel);
    }

    /** Must be called before the channel's first read, and after its allocator is set. */
    void install() {
        if (socket == null)
            return;
        RecvByteBufAllocator buffers = channel.config().getRecvByteBufAllocator();
        channel.config().setRecvByteBufAllocator(
                () -> new PausingHandle((RecvByteBufAllocator.ExtendedHandle) buffers.newHandle()));
        channel.pipeline().addFirst(this);
    }

    /** Asks the kernel whether a writer has disconnected. Reading shows that only after the last buffered request. */
    void checkPeer(long nowNanos) {
        if (nowNanos < nextCheckNanos)
            return;
        nextCheckNanos = nowNanos + CHECK_INTERVAL_NANOS;
        if (hasWriterClosed())
            hasPeerClosed = true;
    }

    private boolean hasWriterClosed() {
        return socket != null && isWriter.getAsBoolean() && channel.isOpen() && !socket.isEstablished();
    }

    /** Returns whether the client is known to have disconnected. The channel may still be open. Safe on any thread. */
    boolean hasPeerClosed() {
        return hasPeerClosed;
    }

    @Override
    public void read(ChannelHandlerContext context) {
        if (!isDraining) {
            context.read();
        } else if (!isReadScheduled && channel.config().isAutoRead()) {
            isReadScheduled = true;
            shard.schedule(0, this::readSome);
        }
    }

    private void readSome() {
        isReadScheduled = false;
        for (int i = 0; i < READS_PER_TURN && channel.isOpen() && channel.config().isAutoRead(); i++) {
            ByteBuf bytes = channel.alloc().directBuffer(READ_BYTES);
            int count = readInto(bytes.internalNioBuffer(0, READ_BYTES));
            if (count > 0) {
                channel.pipeline().fireChannelRead(bytes.writerIndex(count));
            } else {
                bytes.release();
                channel.close();
            }
        }
        if (channel.isOpen())
            channel.pipeline().fireChannelReadComplete();
    }

    private int readInto(ByteBuffer room) {
        try {
            return Objects.requireNonNull(socket).readInto(room);
        } catch (IOException reset) {
            return -1;
        }
    }

    private final class PausingHandle extends RecvByteBufAllocator.DelegatingHandle
            implements
                RecvByteBufAllocator.ExtendedHandle {

        private final RecvByteBufAllocator.ExtendedHandle buffers;

        PausingHandle(RecvByteBufAllocator.ExtendedHandle buffers) {
            super(buffers);
            this.buffers = buffers;
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            if (!channel.config().isAutoRead() && !isDraining && hasWriterClosed()) {
                isDraining = true;
                hasPeerClosed = true;
                // Cancels a read that the handler of TLS may have requested during the pause.
                channel.config().setAutoRead(true).setAutoRead(false);
            }
            return isDraining ? Unpooled.EMPTY_BUFFER : super.allocate(allocator);
        }

        /** Netty reports a read of no bytes as the end of the stream. */
        @Override
        public void lastBytesRead(int bytes) {
            super.lastBytesRead(isDraining ? 0 : bytes);
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return buffers.continueReading(mayHaveMore);
        }
    }
}
