package io.tidemark.broker.net.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.NetUtil;
import io.tidemark.broker.net.frame.FrameBufferAllocator;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.security.TlsFailure;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.common.wire.MalformedFrame;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.PooledFetchRequest;
import io.tidemark.common.wire.PooledResponseDecoder;
import io.tidemark.common.wire.RequestEncoder;
import io.tidemark.common.wire.ResponseDecoder;
import io.tidemark.common.wire.SendPart;
import io.tidemark.common.wire.WireLimits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A connection to another broker, for sending requests of Kafka's protocol. It is connecting, connected or closed; it
 * never reconnects. Responses arrive in the order of the requests. Owned by its shard, whose event loop serves the
 * socket.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close closes the channel, which is handled.
public final class BrokerLink implements RequestLink {
    /** The most requests that may be pending at once. */
    public static final int MAX_PENDING = 16;

    /** The client id of all requests between brokers. */
    public static final String CLIENT_ID = "tidemark-broker";
    private static final short FIRST_WITH_NODE_ID = 5;
    /** In a request, after its size, key and version. */
    private static final int CORRELATION_ID_INDEX = 8;
    private static final ResponseDecoder DECODER = new ResponseDecoder(WireLimits.RESPONSES);

    /** Receives the events of a connection. Called on the shard. */
    public interface Listener {
        /** The connection is established; requests can be sent. */
        void onConnected();

        /** The connection could not be established, or has closed; pending requests get no response. Called once. */
        void onClosed(String why);
    }

    /** A request without a response yet. */
    private sealed interface Pending {
        int correlationId();

        /** A request whose response is passed on as a frame. */
        record Relayed(int correlationId, Consumer<ByteBuf> response) implements Pending {}

        /** @param isPooled whether it was a {@link PooledFetchRequest} */
        record Sent(int correlationId, short key, short version, boolean isPooled,
                Consumer<ApiMessage> response) implements Pending {}
    }

    private final EventLoopShard shard;
    private final LinkSecurity security;
    private final @Nullable PeerNetwork peers;
    private final SocketBuffers buffers;
    private final Listener listener;
    private final @Nullable LinkLogin login;
    private final FrameReceiver receiver = FrameReceiver.ofResponses(PooledByteBufAllocator.DEFAULT);
    private final RequestEncoder encoder = new RequestEncoder(PooledByteBufAllocator.DEFAULT);
    private final PooledResponseDecoder fetchResponses = new PooledResponseDecoder(WireLimits.RESPONSES);
    private final Deque<Pending> pending = new ArrayDeque<>();

    /** The requests that wait until the node has logged in again. */
    private final Deque<Runnable> delayed = new ArrayDeque<>();
    private @Nullable Channel channel;
    private @Nullable ApiVersionsRequestData identityCheck;
    private String clientId;
    private int lastCorrelationId;
    private boolean isConnected;
    private boolean isClosed;
    private boolean isWriting;

    private BrokerLink(EventLoopShard shard, LinkSecurity security, SocketBuffers buffers, String host,
            Listener listener) {
        this.shard = shard;
        this.security = security;
        peers = security.peers();
        clientId = security.profile().clientId();
        this.buffers = buffers;
        this.listener = listener;
        login = security.login(shard, host, new LoggedInLink());
    }

    /**
     * Starts to connect.
     *
     * @param resolver executor for name lookups, which may block
     * @param timeoutMs for connecting, without the TLS handshake
     */
    public static BrokerLink open(EventLoopShard shard, Executor resolver, LinkSecurity security, String host,
            int port, int timeoutMs, Listener listener) {
        return open(shard, resolver, security, SocketBuffers.AUTOMATIC, host, port, timeoutMs, listener);
    }

    static BrokerLink open(EventLoopShard shard, Executor resolver, LinkSecurity security,
            SocketBuffers buffers,
            String host, int port, int timeoutMs, Listener listener) {
        shard.requireOwner(listener);
        BrokerLink link = new BrokerLink(shard, security, buffers, host, listener);
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            link.connect(host, new InetSocketAddress(literal, port), timeoutMs);
            return link;
        }
        try {
            link.resolve(host, port, resolver).thenAccept(address -> {
                try {
                    shard.execute(() -> link.connect(host, address, timeoutMs));
                } catch (RejectedExecutionException stopped) {
                    // A slow lookup may outlast the node's shards; then the link is not needed any more.
                }
            });
        } catch (RejectedExecutionException full) {
            shard.execute(() -> link.fail("the resolver queue is full; cannot resolve " + host));
        }
        return link;
    }

    /**
     * Makes the connection fail if another broker answers (KIP-1242): a cached name may lead to an address that another
     * container has taken over. Must be called in the task that opened it.
     */
    public BrokerLink expecting(String clusterId, int brokerId) {
        identityCheck = new ApiVersionsRequestData().setClusterId(clusterId).setNodeId(brokerId)
                .setClientSoftwareName(CLIENT_ID).setClientSoftwareVersion("1");
        return this;
    }

    /** Gives all further requests another client id, so that a user's are not taken for a broker's. */
    public BrokerLink named(String userClientId) {
        clientId = userClientId;
        return this;
    }

    private CompletableFuture<InetSocketAddress> resolve(String host, int port, Executor resolver) {
        return peers != null ? peers.addresses().resolve(host, port, resolver, shard.eventLoop())
                : CompletableFuture.supplyAsync(() -> new InetSocketAddress(host, port), resolver);
    }

    private void connect(String host, InetSocketAddress address, int timeoutMs) {
        if (isClosed)
            return;
        if (address.isUnresolved()) {
            fail(address.getHostString() + " does not resolve");
            return;
        }
        Bootstrap bootstrap = buffers.applyTo(new Bootstrap()).group(shard.eventLoop())
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channelToInit) {
                        if (security.isEncrypted())
                            security.encrypt(channelToInit, host, address.getPort());
                        else
                            channelToInit.config()
                                    .setRecvByteBufAllocator(new FrameBufferAllocator(receiver));
                        channelToInit.pipeline().addLast(new Responses());
                    }
                });
        ChannelFuture attempt = peers != null ? peers.roundTrips().connect(bootstrap, address, timeoutMs)
                : bootstrap.connect(address);
        attempt.addListener((ChannelFuture connecting) -> {
            if (!connecting.isSuccess())
                fail(String.valueOf(connecting.cause().getMessage()));
        });
    }

    @Override
    public boolean isConnected() {
        return isConnected && !isClosed;
    }

    @Override
    public boolean canSend() {
        return isConnected() && pending.size() + delayed.size() < MAX_PENDING;
    }

    @Override
    public void send(short version, ApiMessage request, Consumer<ApiMessage> response) {
        if (mustWaitForLogin())
            delayed.add(() -> request(version, request, response));
        else
            request(version, request, response);
    }

    /** Leaves the response unread, since its list of APIs takes more memory than a whole round of replication. */
    @Override
    public void ping(Runnable answered) {
        if (mustWaitForLogin()) {
            RequestLink.super.ping(answered);
            return;
        }
        int correlationId = ++lastCorrelationId;
        pending.add(new Pending.Relayed(correlationId, _ -> answered.run()));
        write(Objects.requireNonNull(channel),
                encoder.encode(PING_VERSION, correlationId, clientId, new ApiVersionsRequestData()));
    }

    /**
     * Sends a request that is encoded already; {@link #canSend} must be true.
     *
     * @param request a frame, with its size
     * @param response is called with a frame without its size, which is valid only during the call
     */
    public void relay(ByteBuffer request, Consumer<ByteBuf> response) {
        if (mustWaitForLogin())
            delayed.add(() -> relayNow(request, response));
        else
            relayNow(request, response);
    }

    private boolean mustWaitForLogin() {
        shard.requireOwner(this);
        if (!canSend())
            throw new IllegalStateException(this + " is not ready for a request");
        return login != null && login.isRunning();
    }

    private void relayNow(ByteBuffer request, Consumer<ByteBuf> response) {
        pending.add(new Pending.Relayed(request.getInt(CORRELATION_ID_INDEX), response));
        write(Objects.requireNonNull(channel), new OutgoingFrame.Whole(Unpooled.wrappedBuffer(request)));
    }

    private void request(short version, ApiMessage request, Consumer<ApiMessage> response) {
        Channel open = channel;
        if (open == null || isClosed)
            return;
        int correlationId = ++lastCorrelationId;
        pending.add(new Pending.Sent(correlationId, request.apiKey(), version,
                request instanceof PooledFetchRequest, response));
        OutgoingFrame frame = encoder.encode(version, correlationId, clientId, request);
        if (request instanceof PooledFetchRequest pooled)
            pooled.recycle();
        write(open, frame);
    }

    private void write(Channel open, OutgoingFrame frame) {
        isWriting = true;
        try {
            switch (frame) {
                case OutgoingFrame.Whole(ByteBuf buffer) -> open.write(buffer, open.voidPromise());
                case OutgoingFrame.WithRecords(List<SendPart> parts) ->
                    parts.forEach(part -> open.write(((SendPart.Bytes) part).buffer(), open.voidPromise()));
            }
            open.flush();
        } finally {
            isWriting = false;
        }
    }

    @Override
    public void close() {
        shard.requireOwner(this);
        isClosed = true;
        release();
    }

    /**
     * Netty reports a failed write during the write, and a socket that it cannot create on a thread of its own. Both
     * reach the listener in a later task of the shard.
     */
    private void fail(String why) {
        if (!shard.inShard() || isWriting) {
            try {
                shard.execute(() -> fail(why));
            } catch (RejectedExecutionException stopped) {
                // The node is stopping, and the link is not needed any more.
            }
            return;
        }
        if (isClosed)
            return;
        isClosed = true;
        release();
        listener.onClosed(why);
    }

    /** Called when requests can be sent, for the first time or again. */
    private void onReady() {
        if (isConnected) {
            while (!delayed.isEmpty())
                delayed.remove().run();
            return;
        }
        if (identityCheck == null)
            onIdentified();
        else
            request(FIRST_WITH_NODE_ID, identityCheck, this::onIdentity);
    }

    /** An earlier release does not support the check, and passes it. */
    private void onIdentity(ApiMessage response) {
        if (((ApiVersionsResponseData) response).errorCode() == Errors.REBOOTSTRAP_REQUIRED.code())
            fail("another broker responds at this address");
        else if (!isConnected)
            onIdentified();
    }

    private void onIdentified() {
        isConnected = true;
        listener.onConnected();
    }

    /** What the login does with the connection. */
    private final class LoggedInLink implements LinkLogin.Link {
        @Override
        public void request(short version, ApiMessage request, Consumer<ApiMessage> response) {
            BrokerLink.this.request(version, request, response);
        }

        @Override
        public void onLogin() {
            onReady();
        }

        @Override
        public void fail(String why) {
            BrokerLink.this.fail(why);
        }

        @Override
        public int roundTripMs() {
            return peers != null && channel != null
                    && channel.remoteAddress() instanceof InetSocketAddress peer
                            ? peers.roundTrips().recentMs(peer.getAddress()) : 0;
        }
    }

    private void release() {
        receiver.release();
        pending.clear();
        delayed.clear();
        if (login != null)
            login.end();
        if (channel != null)
            channel.close();
    }

    /** Receives the responses. */
    private final class Responses extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext context) {
            if (isClosed) {
                context.close();
                return;
            }
            channel = context.channel();
            if (!security.isEncrypted())
                onSecured();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslHandshakeCompletionEvent handshake) {
                if (handshake.isSuccess())
                    onSecured();
                else
                    fail(security.profile().describe(TlsFailure.of(handshake.cause())));
            }
        }

        private void onSecured() {
            if (isClosed)
                return;
            if (login == null)
                onReady();
            else
                login.begin();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (isClosed) {
                ((ByteBuf) bytes).release();
                return;
            }
            receiver.received((ByteBuf) bytes);
            try {
                for (ByteBuf frame = next(); frame != null; frame = next())
                    complete(frame);
            } catch (MalformedFrame e) {
                fail(security.profile().withRemedy("invalid response: " + e.getMessage()));
            }
        }

        private @Nullable ByteBuf next() {
            return isClosed ? null : receiver.nextFrame();
        }

        /**
         * Completes the oldest request. The frame is released in a later task, after those that the request's
         * callback has submitted to the shard.
         */
        private void complete(ByteBuf frame) {
            try {
                Pending request = pending.poll();
                if (request == null || ResponseDecoder.correlationId(frame) != request.correlationId()) {
                    fail("unexpected response");
                    return;
                }
                switch (request) {
                    case Pending.Relayed relayed -> relayed.response().accept(frame);
                    case Pending.Sent sent -> deliver(sent, frame);
                }
            } finally {
                shard.execute(frame::release);
            }
        }

        private void deliver(Pending.Sent request, ByteBuf frame) {
            if (request.isPooled())
                fetchResponses.deliver(request.version(), frame, request.response());
            else if (request.key() == NodeStatusApi.KEY)
                request.response().accept(NodeStatusBody.decodeResponse(frame));
            else
                request.response()
                        .accept(DECODER.decode(ApiKeys.forId(request.key()), request.version(), frame)
                                .body());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            fail("connection closed by the peer");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            OutOfMemory.escalate(cause);
            // With TLS 1.3, a certificate is rejected after the client's handshake is complete.
            fail(cause.getCause() instanceof SSLHandshakeException
                    ? security.profile().describe(TlsFailure.of(cause))
                    : cause.toString());
        }
    }

    @Override
    public String toString() {
        return "the link to " + (channel == null ? "a broker" : channel.remoteAddress());
    }
}
