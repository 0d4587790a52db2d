package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.pkitesting.X509Bundle;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/**
 * The other side of a node's handshakes, without a network. It trusts everyone, shows its certificate whichever
 * authorities the node names, and resumes its sessions.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The bytes that arrive tell whether a write has succeeded.
final class TestPeer extends X509ExtendedKeyManager {
    static final String REFUSED = "refused";
    static final String ANONYMOUS = "anonymous";

    /** More than any handshake takes, with the session tickets after it. */
    private static final int ROUND_TRIPS = 5;
    private static final String ALIAS = "peer";

    private final @Nullable X509Bundle identity;
    private final String protocol;
    private final SSLContext context = SSLContext.getInstance("TLS");
    private String @Nullable [] suites;
    private boolean hasUsedKey;

    /** @param identity null for a client without a certificate */
    TestPeer(@Nullable X509Bundle identity, String protocol) throws GeneralSecurityException {
        this.identity = identity;
        this.protocol = protocol;
        context.init(new KeyManager[] {this}, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    }

    TestPeer withSuite(String suite) {
        suites = new String[] {suite};
        return this;
    }

    /** Returns whether the peer, as a client, has signed its last handshake instead of resuming a session. */
    boolean hasUsedKey() {
        return hasUsedKey;
    }

    /** Returns the peer's subject as the node sees it, {@link #ANONYMOUS} or {@link #REFUSED}. */
    String handshake(SslContext node) {
        hasUsedKey = false;
        SSLEngine engine = context.createSSLEngine("localhost", 9092);
        engine.setUseClientMode(node.isServer());
        engine.setEnabledProtocols(new String[] {protocol});
        if (suites != null)
            engine.setEnabledCipherSuites(suites);
        EmbeddedChannel ofPeer = new EmbeddedChannel(new SslHandler(engine));
        EmbeddedChannel ofNode = new EmbeddedChannel();
        SslHandler handler = node.isServer() ? node.newHandler(ofNode.alloc())
                : node.newHandler(ofNode.alloc(), "localhost", 9092);
        ofNode.pipeline().addLast(handler);
        try {
            exchangeBytes(ofPeer, ofNode);
            boolean isAccepted = handler.handshakeFuture().isSuccess();
            assertThat(ofNode.inboundMessages()).as("what the node has read").hasSize(isAccepted ? 1 : 0);
            assertThat(ofPeer.inboundMessages()).as("what the node has sent").hasSize(isAccepted ? 1 : 0);
            return isAccepted ? handler.engine().getSession().getPeerPrincipal().getName() : REFUSED;
        } catch (SSLPeerUnverifiedException e) {
            return ANONYMOUS;
        } finally {
            for (EmbeddedChannel channel : List.of(ofPeer, ofNode)) {
                channel.close();
                channel.releaseInbound();
                channel.releaseOutbound();
            }
        }
    }

    /** The peer sends a byte as early as it can, and the node answers it. */
    private static void exchangeBytes(EmbeddedChannel ofPeer, EmbeddedChannel ofNode) {
        ofPeer.pipeline().addLast(new IgnoredFailures());
        ofNode.pipeline().addLast(new IgnoredFailures() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                context.writeAndFlush(Unpooled.buffer().writeByte(1));
                context.fireChannelRead(bytes);
            }
        });
        ofPeer.writeAndFlush(Unpooled.buffer().writeByte(1));
        for (int i = 0; i < ROUND_TRIPS; i++) {
            pass(ofPeer, ofNode);
            pass(ofNode, ofPeer);
        }
    }

    private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            all.writeBytes(bytes);
            bytes.release();
        }
        if (to.isOpen())
            to.writeInbound(all);
    }

    /** The future of the handshake reports them. */
    private static class IgnoredFailures extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {}
    }

    @Override
    public @Nullable String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        for (String type : types) {
            if (alias(type) != null)
                return ALIAS;
        }
        return null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return alias(type);
    }

    private @Nullable String alias(String type) {
        return identity != null && identity.getCertificate().getPublicKey().getAlgorithm().equals(type)
                ? ALIAS
                : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return Objects.requireNonNull(identity).getCertificatePath();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        hasUsedKey = true;
        return Objects.requireNonNull(identity).getKeyPair().getPrivate();
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return ALIAS;
    }
}
