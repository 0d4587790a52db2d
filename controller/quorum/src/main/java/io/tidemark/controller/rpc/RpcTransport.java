package io.tidemark.controller.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.ServerChannel;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.tls.ListenerTls;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The network resources that one node shares between raft's requests in both directions and other calls on the same
 * port.
 *
 * @param eventLoop the thread of all its connections
 * @param workers runs request processors and tasks that may block; bounded, and rejects tasks when it is full
 * @param lookups resolves host names, which may block for seconds; bounded likewise
 * @param types the supported messages
 * @param tls null for plaintext
 * @param logins of nodes to each other
 * @param handshake the handshake of the connections that raft opens
 * @param counters counts closed connections
 * @param transition how strictly TLS is required, if there is any
 */
public record RpcTransport(EventLoop eventLoop, Executor workers, Executor lookups, PeerNetwork peers,
        MessageTypes types, @Nullable ListenerTls tls, PeerLogins logins, Handshake handshake,
        RpcCounters counters,
        TlsTransition transition) {
    /** The maximum length of a frame: the largest raft entry, and room for JRaft's other fields. */
    static final int MAX_FRAME_BYTES = 10 << 20;

    /** The maximum number of inbound connections. */
    static final int MAX_CONNECTIONS = 512;

    /** How long a peer that connects may take to send its hello, TLS handshake included, and the other one to respond. */
    static final int HELLO_TIMEOUT_MS = 5_000;

    /** The maximum number of calls to one peer without a response. */
    static final int MAX_PENDING_CALLS = 4096;

    /** The maximum number of unanswered calls of one inbound connection; one more closes it. */
    static final int MAX_CALLS_IN_FLIGHT = 1024;

    /**
     * The limits of a connection's write buffer. Where it is full, no more calls are sent, and a server closes the
     * connection.
     */
    static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(1 << 20, 16 << 20);

    private static final int FLUSH_AFTER = 256;

    /** Returns the same resources, for connections that begin with another handshake. */
    public RpcTransport with(Handshake other) {
        return new RpcTransport(eventLoop, workers, lookups, peers, types, tls, logins, other, counters,
                transition);
    }

    /** The TLS of the connections that this node opens; null for plaintext. */
    @Nullable
    ListenerTls clientTls() {
        return transition == TlsTransition.ACCEPTED ? null : tls;
    }

    private boolean isEpoll() {
        return eventLoop instanceof IoEventLoop loop && loop.isIoType(EpollIoHandler.class);
    }

    Class<? extends ServerChannel> serverChannel() {
        return isEpoll() ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    Class<? extends Channel> clientChannel() {
        return isEpoll() ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Adds handlers that flush several frames at once, and count the bytes. */
    void addFlushing(ChannelPipeline pipeline) {
        pipeline.addLast(new FlushConsolidationHandler(FLUSH_AFTER, true), new ChannelMeter(counters));
    }

    /** Counts the bytes of one connection in both directions, without those of TLS. On the event loop. */
    private static final class ChannelMeter extends ChannelDuplexHandler {
        private final RpcCounters counters;

        ChannelMeter(RpcCounters counters) {
            this.counters = counters;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes)
                counters.received(bytes.readableBytes());
            context.fireChannelRead(message);
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // The promise belongs to the caller.
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof ByteBuf bytes)
                counters.sent(bytes.readableBytes());
            context.write(message, promise);
        }
    }
}
