package io.tidemark.broker.net;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.broker.net.affinity.MovePolicy;
import io.tidemark.broker.net.affinity.ShardAffinity;
import io.tidemark.broker.net.frame.FrameBufferAllocator;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.common.port.Shard;
import io.tidemark.common.wire.WireLimits;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The socket under a {@link ClientConnection} in a simulation. Received bytes stay in it while the connection does not
 * read. It takes every response at once. Owned by the connection's shard.
 */
public final class EmbeddedSocket {
    /** The client's side. Called on the connection's shard, unless that is stuck and the client is evicted. */
    public interface RemoteEnd {
        /** The connection has taken bytes from the socket, so TCP would open its window. */
        void onRead(int bytes);

        /** Receives a response frame without its length. */
        void onResponse(ByteBuffer frame);

        void onClosed();
    }

    /** As Netty's default. */
    private static final int READS_PER_TURN = 16;

    /** The garbage collector frees these buffers, since a process that crashes releases none. */
    private static final class CollectedBuffers extends AbstractByteBufAllocator {
        @Override
        protected ByteBuf newHeapBuffer(int capacity, int maxCapacity) {
            return Unpooled.buffer(capacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int capacity, int maxCapacity) {
            return Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(capacity)).clear();
        }

        @Override
        public ByteBuf directBuffer(int capacity, int maxCapacity) {
            return newDirectBuffer(capacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }
    }

    private final class ShardChannel extends EmbeddedChannel implements KernelSocket {
        ShardChannel() {
            super(/* register= */ false, /* hasDisconnect= */ false);
        }

        @Override
        protected void doBeginRead() {
            readSoon();
        }

        @Override
        protected void handleOutboundMessage(Object bytes) {
            try {
                transmit((ByteBuf) bytes);
            } catch (RuntimeException | AssertionError e) {
                // Netty would only fail the write.
                shard.execute(() -> {
                    throw e;
                });
            }
        }

        @Override
        protected void doClose() throws Exception {
            super.doClose();
            client.onClosed();
        }

        @Override
        public boolean isEstablished() {
            return !hasClientClosed;
        }

        @Override
        public int readInto(ByteBuffer room) {
            return fill(Unpooled.wrappedBuffer(room).clear());
        }

        @Override
        public void sendEnd() {
            client.onClosed();
        }
    }

    private final Shard shard;
    private final RemoteEnd client;
    private final EmbeddedChannel channel = new ShardChannel();
    private final ClientConnection connection;
    private final Queue<ByteBuffer> unread = new ArrayDeque<>();
    private final ByteBuf written = Unpooled.buffer();
    private boolean isReadScheduled;
    private boolean hasClientClosed;
    private boolean isPolled = true;

    @SuppressWarnings("NullAway") // A connection moves only between event loops, so the affinity needs no host.
    EmbeddedSocket(Shard shard, ListenerContext context, RemoteEnd client) {
        this.shard = shard;
        this.client = client;
        channel.config().setAllocator(new CollectedBuffers())
                .setMessageSizeEstimator(ResponseSizeEstimator.INSTANCE);
        FrameReceiver receiver = new FrameReceiver(channel.alloc(),
                WireLimits.REQUESTS.withMaxFrameBytes(context.limits().maxFrameBytes()));
        channel.config().setRecvByteBufAllocator(new FrameBufferAllocator(receiver));
        connection = new ClientConnection(channel, shard,
                new ShardAffinity(null, new MovePolicy(_ -> 0), context.clock()), context, receiver);
        channel.pipeline().addLast(connection);
        try {
            channel.register();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Adds bytes that have arrived from the client. */
    public void receive(ByteBuffer bytes) {
        unread.add(bytes.duplicate());
        readSoon();
    }

    /** Resets the connection: what has not been read is lost. */
    @SuppressWarnings("FutureReturnValueIgnored") // It is complete on return.
    public void reset() {
        unread.clear();
        channel.close();
    }

    /** Adds the end of the stream behind the bytes that have arrived. */
    public void receiveEnd() {
        hasClientClosed = true;
        shard.execute(this::readToEnd);
    }

    /** Returns how many bytes have arrived, and are still in the socket. */
    public long unreadBytes() {
        return unread.stream().mapToLong(ByteBuffer::remaining).sum();
    }

    Channel channel() {
        return channel;
    }

    /** As Netty's epoll transport: reads until a read is empty, even if the connection is paused, and then never again. */
    @SuppressWarnings({"deprecation", "FutureReturnValueIgnored"})
    private void readToEnd() {
        isPolled = false;
        RecvByteBufAllocator.Handle handle = newHandle();
        while (channel.isOpen()) {
            ByteBuf room = handle.allocate(channel.alloc());
            int bytes = fill(room);
            handle.lastBytesRead(bytes > 0 ? bytes : -1);
            if (handle.lastBytesRead() <= 0) {
                room.release();
                break;
            }
            connection.channelRead(channel.pipeline().firstContext(), room);
        }
        connection.channelReadComplete(channel.pipeline().firstContext());
        if (handle.lastBytesRead() < 0)
            channel.close();
    }

    private boolean mayRead() {
        return isPolled && !unread.isEmpty() && channel.isOpen() && channel.config().isAutoRead();
    }

    private void readSoon() {
        if (isReadScheduled || !mayRead())
            return;
        isReadScheduled = true;
        shard.execute(this::read);
    }

    /** Calls the connection directly: the pipeline would catch the errors that are to fail the simulation. */
    @SuppressWarnings("deprecation")
    private void read() {
        isReadScheduled = false;
        ChannelHandlerContext context = channel.pipeline().firstContext();
        int bytes = 0;
        for (int i = 0; i < READS_PER_TURN && mayRead(); i++) {
            ByteBuf room = newHandle().allocate(channel.alloc());
            bytes += fill(room);
            connection.channelRead(context, room);
        }
        if (bytes == 0)
            return;
        connection.channelReadComplete(context);
        client.onRead(bytes);
        readSoon();
    }

    @SuppressWarnings("deprecation") // Netty offers no other type of handle.
    private RecvByteBufAllocator.Handle newHandle() {
        return channel.config().<RecvByteBufAllocator>getRecvByteBufAllocator().newHandle();
    }

    private int fill(ByteBuf room) {
        int start = room.writerIndex();
        while (room.isWritable() && !unread.isEmpty()) {
            ByteBuffer first = unread.element();
            int bytes = Math.min(first.remaining(), room.writableBytes());
            room.writeBytes(first.slice(first.position(), bytes));
            if (!first.position(first.position() + bytes).hasRemaining())
                unread.remove();
        }
        return room.writerIndex() - start;
    }

    private void transmit(ByteBuf bytes) {
        written.writeBytes(bytes);
        bytes.release();
        while (written.readableBytes() >= Integer.BYTES
                && written.readableBytes() >= Integer.BYTES + written.getInt(written.readerIndex())) {
            byte[] frame = new byte[written.readInt()];
            written.readBytes(frame);
            client.onResponse(ByteBuffer.wrap(frame));
        }
        written.discardReadBytes();
    }
}
