package io.tidemark.testing.bench.refused;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.sasl.TokenIssuer;
import io.tidemark.common.tls.TestAuthority;
import io.tidemark.testing.cluster.Polling;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.jspecify.annotations.Nullable;

/** Connections that nodes must refuse, each for one reason, and how long the nodes take to close them. */
final class RefusedClients implements AutoCloseable {
    private static final short SASL_VERSION = 1;
    private static final Duration MAX_BACKLOG = Duration.ofMinutes(1);

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<Integer> ports;
    private final Map<RefusalReason, SslContext> certificates = new EnumMap<>(RefusalReason.class);
    private final Map<RefusalReason, byte[]> messages = new EnumMap<>(RefusalReason.class);
    private final AtomicInteger opened = new AtomicInteger();
    private final AtomicInteger closed = new AtomicInteger();
    private final AtomicLong longestNanos = new AtomicLong();

    /**
     * @param ports the ports of the nodes' listeners on the loopback interface
     * @param authority the authority that the nodes trust
     */
    RefusedClients(List<Integer> ports, TestAuthority authority) throws Exception {
        this.ports = List.copyOf(ports);
        certificates.put(RefusalReason.EXPIRED_CERTIFICATE,
                context(authority.issue("CN=late", Instant.now().minusSeconds(60))));
        certificates.put(RefusalReason.FOREIGN_CERTIFICATE,
                context(new TestAuthority("another").issue("CN=late")));
        certificates.put(RefusalReason.TLS_TO_PLAINTEXT, context(authority.issue("CN=client")));
        messages.put(RefusalReason.PLAINTEXT_TO_TLS,
                frame(ApiKeys.API_VERSIONS, new ApiVersionsRequestData()));
        messages.put(RefusalReason.WRONG_PASSWORD,
                login("PLAIN", "\0ann\0wrong"));
        String token = new TokenIssuer().sign(TokenIssuer.claims("ann"));
        // A client confirms the error that a server sends, and is refused then.
        messages.put(RefusalReason.FOREIGN_TOKEN,
                login("OAUTHBEARER", "n,,\u0001auth=Bearer " + token + "\u0001\u0001", "\u0001"));
    }

    private static SslContext context(X509Bundle client) throws SSLException {
        return SslContextBuilder.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm(null)
                .keyManager(client.getKeyPair().getPrivate(), client.getCertificatePath()).build();
    }

    private static byte[] login(String mechanism, String... responses) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(frame(ApiKeys.SASL_HANDSHAKE, new SaslHandshakeRequestData().setMechanism(mechanism)));
        for (String each : responses)
            all.writeBytes(frame(ApiKeys.SASL_AUTHENTICATE, new SaslAuthenticateRequestData()
                    .setAuthBytes(each.getBytes(StandardCharsets.UTF_8))));
        return all.toByteArray();
    }

    private static byte[] frame(ApiKeys key, ApiMessage body) {
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(key.id)
                .setRequestApiVersion(SASL_VERSION).setCorrelationId(1).setClientId("refused");
        ByteBuffer head = MessageUtil.toByteBufferAccessor(header, key.requestHeaderVersion(SASL_VERSION))
                .buffer();
        ByteBuffer content = MessageUtil.toByteBufferAccessor(body, SASL_VERSION).buffer();
        int length = head.remaining() + content.remaining();
        return ByteBuffer.allocate(Integer.BYTES + length).putInt(length).put(head).put(content).array();
    }

    /** Opens a connection, without waiting for it. */
    @SuppressWarnings("FutureReturnValueIgnored") // Netty calls the listener when the connection is closed.
    void open(RefusalReason refusal) {
        int port = ports.get(opened.getAndIncrement() % ports.size());
        long beganNanos = System.nanoTime();
        new Bootstrap().group(loop).channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        SslContext tls = certificates.get(refusal);
                        if (tls != null) {
                            SslHandler handler = tls.newHandler(channel.alloc());
                            channel.pipeline().addLast(handler);
                        }
                        channel.pipeline().addLast(new Client(messages.get(refusal)));
                    }
                }).connect(InetAddress.getLoopbackAddress(), port).channel().closeFuture()
                .addListener(_ -> {
                    longestNanos.accumulateAndGet(System.nanoTime() - beganNanos, Math::max);
                    closed.incrementAndGet();
                });
    }

    /** Sends a message at the beginning, and ignores every response. */
    @SuppressWarnings("FutureReturnValueIgnored") // A refusing node may close the connection before.
    private static final class Client extends SimpleChannelInboundHandler<ByteBuf> {
        private final byte @Nullable [] message;

        private Client(byte @Nullable [] message) {
            this.message = message;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            if (message != null)
                context.writeAndFlush(Unpooled.wrappedBuffer(message), context.voidPromise());
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf response) {}

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable refused) {
            context.close();
        }
    }

    /** Waits until all connections are closed. Clients that get only idle processors can be far behind. */
    void awaitClosed() throws InterruptedException {
        long deadline = System.nanoTime() + MAX_BACKLOG.toNanos();
        Polling polling = new Polling();
        while (stillOpen() > 0 && System.nanoTime() < deadline) polling.pause();
    }

    int stillOpen() {
        return opened.get() - closed.get();
    }

    /** Returns the longest time from connecting until a connection was closed. */
    double longestMs() {
        return longestNanos.get() / 1e6;
    }

    @Override
    public void close() {
        loop.shutdownGracefully().syncUninterruptibly();
    }
}
