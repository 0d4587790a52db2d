package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.util.Endpoint;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.common.tls.ListenerTls;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.controller.rpc.RpcCounters.Refusal;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a peer: connecting, connected, or closed for good; a new connection is another object. It counts as
 * connected after the handshake. Safe on any thread. Calls that one thread makes are sent in order.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close also closes the channel.
final class PeerConnection {
    private static final long NO_TIMER = -1;
    private static final long NO_CALL = 0;

    private final Endpoint endpoint;
    private final RpcTransport transport;
    private final Promise<Channel> connected;
    private final Map<Long, PendingCall> pending = new ConcurrentHashMap<>();
    private final AtomicLong lastCorrelationId = new AtomicLong();
    private final Handshake handshake;
    private final PeerLogins.Outbound login;
    private final int timeoutMs;
    private volatile @Nullable HelloResponse peerHello;

    private PeerConnection(Endpoint endpoint, RpcTransport transport, Handshake greeting, int timeoutMs) {
        this.endpoint = endpoint;
        this.transport = transport;
        this.handshake = greeting;
        this.login = transport.logins().outbound(endpoint.getIp());
        this.timeoutMs = timeoutMs;
        this.connected = transport.eventLoop().newPromise();
    }

    /**
     * Begins to connect. Each connection looks its host name up again, on a thread for that alone: a slow name server
     * must block neither the event loop nor the workers that serve votes.
     *
     * @param timeoutMs for the TCP connection, which the kernel of a busy peer accepts at once
     */
    static PeerConnection open(Endpoint endpoint, RpcTransport transport, Handshake greeting, int timeoutMs) {
        PeerConnection connection = new PeerConnection(endpoint, transport, greeting, timeoutMs);
        if (endpoint.getIp().endsWith(VoterRoutes.NO_ADDRESS)) {
            connection.connected.tryFailure(new RemotingException("its address is unknown"));
            return connection;
        }
        if (NetUtil.isValidIpV4Address(endpoint.getIp()) || NetUtil.isValidIpV6Address(endpoint.getIp())) {
            connection.connect(new InetSocketAddress(endpoint.getIp(), endpoint.getPort()));
            return connection;
        }
        try {
            transport.peers().addresses()
                    .resolve(endpoint.getIp(), endpoint.getPort(), transport.lookups(), transport.eventLoop())
                    .thenAccept(connection::connect);
        } catch (RejectedExecutionException full) {
            connection.connected.tryFailure(full);
        }
        return connection;
    }

    private void connect(InetSocketAddress address) {
        if (address.isUnresolved()) {
            connected.tryFailure(new RemotingException("the name " + endpoint.getIp() + " does not resolve"));
            return;
        }
        Bootstrap bootstrap = new Bootstrap().group(transport.eventLoop()).channel(transport.clientChannel())
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, RpcTransport.WATER_MARK)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        initPipeline(channel);
                    }
                });
        transport.peers().roundTrips().connect(bootstrap, address, timeoutMs)
                .addListener((ChannelFuture result) -> {
                    if (!result.isSuccess())
                        connected.tryFailure(result.cause());
                    else if (transport.clientTls() == null)
                        sendHello(result.channel());
                });
    }

    private void initPipeline(Channel channel) {
        ListenerTls tls = transport.clientTls();
        if (tls != null) {
            SslHandler handler = tls.client().newHandler(channel.alloc(), transport.workers());
            handler.handshakeFuture().addListener((Future<Channel> tlsHandshake) -> {
                if (tlsHandshake.isSuccess())
                    sendHello(channel);
                else
                    connected.tryFailure(tlsHandshake.cause() instanceof SslHandshakeTimeoutException late
                            ? late : HandshakeFailed.of(tlsHandshake.cause()));
            });
            channel.pipeline().addLast(handler);
        }
        transport.addFlushing(channel.pipeline());
        channel.pipeline().addLast(new LengthFieldBasedFrameDecoder(RpcTransport.MAX_FRAME_BYTES, 0,
                RpcFrame.LENGTH_BYTES, 0, RpcFrame.LENGTH_BYTES), new ResponseHandler());
    }

    private void sendHello(Channel channel) {
        logIn(channel, ByteString.EMPTY);
    }

    private void logIn(Channel channel, ByteString challenge) {
        LoginThreads.deliver(login.addTo(handshake.hello(), challenge), channel.eventLoop(),
                hello -> exchange(channel, hello),
                objection -> failToConnect(channel,
                        new HandshakeFailed("this node failed to authenticate: " + objection.sentence())));
    }

    private void exchange(Channel channel, HelloRequest request) {
        PendingCall hello = new PendingCall(request,
                (response, cause) -> {
                    if (cause == null)
                        onHello(channel, (HelloResponse) response);
                    else
                        failToConnect(channel, channel.isActive() ? cause : HandshakeFailed.of(null));
                }, Runnable::run);
        send(hello, channel, RpcTransport.HELLO_TIMEOUT_MS);
    }

    private void onHello(Channel channel, HelloResponse response) {
        if (!login.isComplete() && response.getStatus() != CallStatus.REFUSED) {
            if (response.hasGssapiChallenge())
                logIn(channel, response.getGssapiChallenge());
            else
                failToConnect(channel, new HandshakeFailed(
                        "it does not use GSSAPI; check its listener.security.protocol.map"));
            return;
        }
        String objection = handshake.rejectionReason(endpoint.toString(), response);
        if (objection != null) {
            transport.counters().add(Refusal.REFUSED);
            failToConnect(channel, response.getStatus() == CallStatus.REFUSED
                    ? new CallNotSent(objection, response)
                    : new CallNotSent(objection, (Throwable) null));
            return;
        }
        peerHello = response;
        if (!connected.trySuccess(channel))
            channel.close();
    }

    private void failToConnect(Channel channel, Throwable cause) {
        connected.tryFailure(cause);
        channel.close();
    }

    /** The peer's response to the hello; null before {@link #connected} has succeeded. */
    @Nullable
    HelloResponse peerHello() {
        return peerHello;
    }

    Promise<Channel> connected() {
        return connected;
    }

    /** The channel, or null when the connection is not open. */
    @Nullable
    Channel channel() {
        if (!connected.isSuccess())
            return null;
        Channel channel = connected.getNow();
        return channel.isActive() ? channel : null;
    }

    /** Whether the connection is open or still being established. */
    boolean isUsable() {
        return !connected.isDone() || channel() != null;
    }

    void close() {
        connected.tryFailure(new RemotingException("closed"));
        if (connected.isSuccess())
            connected.getNow().close();
    }

    void call(Message request, InvokeCallback callback, long timeoutMs) {
        PendingCall call = new PendingCall(request, callback, transport.workers());
        if (connected.isSuccess()) {
            send(call, connected.getNow(), timeoutMs);
            return;
        }
        startTimer(call, timeoutMs);
        connected.addListener(result -> {
            if (result.isSuccess())
                send(call, connected.getNow(), NO_TIMER);
            else
                call.fail(new CallNotSent(endpoint + " is unreachable: " + result.cause().getMessage(),
                        result.cause()));
        });
    }

    /**
     * Sends a one-way message, or drops it when the connection is not open or its write buffer is full. On the event
     * loop.
     */
    void sendOneWay(Message message) {
        Channel channel = channel();
        if (channel == null || !channel.isWritable())
            return;
        ByteBuf frame = new RpcFrame(false, NO_CALL, message).encode(channel.alloc(), transport.types());
        channel.writeAndFlush(frame, channel.voidPromise());
    }

    private void startTimer(PendingCall call, long timeoutMs) {
        call.setTimer(transport.eventLoop().schedule(() -> call.timeOut(endpoint.toString(), timeoutMs),
                timeoutMs, TimeUnit.MILLISECONDS));
    }

    /** The number of calls that have no response yet. */
    int pendingCalls() {
        return pending.size();
    }

    /** @param timeoutMs after which the call fails, or {@link #NO_TIMER} when its timer is already running */
    private void send(PendingCall call, Channel channel, long timeoutMs) {
        if (pending.size() >= RpcTransport.MAX_PENDING_CALLS
                || (channel.isActive() && !channel.isWritable())) {
            call.fail(new CallNotSent(endpoint + " is not reading fast enough", (Throwable) null));
            return;
        }
        long id = lastCorrelationId.incrementAndGet();
        pending.put(id, call);
        call.whenDone(() -> pending.remove(id));
        if (!call.markSent())
            return;
        ByteBuf frame = new RpcFrame(false, id, call.request()).encode(channel.alloc(), transport.types());
        if (channel.eventLoop().inEventLoop()) {
            write(call, frame, channel, timeoutMs);
            return;
        }
        try {
            channel.eventLoop().execute(() -> write(call, frame, channel, timeoutMs));
        } catch (RejectedExecutionException ended) {
            frame.release();
            call.fail(new RemotingException(endpoint + " is gone", ended));
        }
    }

    /** Starts the timer and writes the bytes in one task, so that the event loop wakes up only once. */
    private void write(PendingCall call, ByteBuf frame, Channel channel, long timeoutMs) {
        if (timeoutMs != NO_TIMER)
            startTimer(call, timeoutMs);
        transport.counters().requested();
        channel.writeAndFlush(frame).addListener(written -> {
            OutOfMemory.escalate(written.cause());
            if (!written.isSuccess())
                call.fail(new RemotingException(endpoint + " is gone", written.cause()));
        });
    }

    /** Completes the pending calls with the responses that arrive. On the event loop. */
    private final class ResponseHandler extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            try {
                RpcFrame frame = RpcFrame.decode(bytes, transport.types());
                PendingCall call = pending.remove(frame.correlationId());
                if (call == null)
                    return;
                if (frame.isResponse() && transport.types().isResponse(call.request(), frame.message())) {
                    transport.counters().responded();
                    call.succeed(frame.message());
                    return;
                }
                transport.counters().add(Refusal.UNEXPECTED);
                call.fail(new RemotingException("a response of another type from " + endpoint));
            } catch (MalformedRpcFrame e) {
                transport.counters().add(Refusal.MALFORMED);
            }
            context.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            connected.tryFailure(HandshakeFailed.of(null));
            for (PendingCall call : pending.values()) call.fail(new RemotingException(endpoint + " is gone"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            OutOfMemory.escalate(cause);
            connected.tryFailure(HandshakeFailed.of(cause));
            context.close();
        }
    }
}
