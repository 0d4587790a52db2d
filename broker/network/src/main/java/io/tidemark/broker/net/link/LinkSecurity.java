package io.tidemark.broker.net.link;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.common.config.Listeners;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.tls.ListenerTls;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Secures the connections to other brokers, as the listener between brokers or the source of a mirror requires it.
 * Safe on any thread.
 */
public final class LinkSecurity {
    /** Creates the client's side of a TLS connection. */
    public interface Encryption {
        SslHandler newHandler(ByteBufAllocator allocator, String host, int port, Executor handshakes);
    }

    private final @Nullable Encryption tls;
    private final @Nullable NodeLogin login;
    private final Executor handshakes;
    private final LinkProfile profile;
    private final @Nullable PeerNetwork peers;

    private LinkSecurity(@Nullable Encryption tls, @Nullable NodeLogin login, Executor handshakes,
            LinkProfile profile, @Nullable PeerNetwork peers) {
        this.tls = tls;
        this.login = login;
        this.handshakes = handshakes;
        this.profile = profile;
        this.peers = peers;
    }

    /** For a listener between brokers that speaks PLAINTEXT. */
    public static LinkSecurity none(PeerNetwork peers) {
        return new LinkSecurity(null, null, Runnable::run, LinkProfile.OWN_CLUSTER, peers);
    }

    /** Returns the security of the node's listener between brokers. */
    public static LinkSecurity of(Listeners listeners, ConnectionSecurity security, PeerNetwork peers) {
        ListenerTls tls = security.tls().of(listeners.interBroker());
        return new LinkSecurity(tls == null ? null
                : (allocator, host, port, tasks) -> tls.client().newHandler(allocator, host, port, tasks),
                security.authentication().login(), security.handshakes(), LinkProfile.OWN_CLUSTER, peers);
    }

    /** Returns the security of a mirror's connections to its source. */
    public static LinkSecurity ofMirror(String mirror, @Nullable Encryption tls, @Nullable NodeLogin login,
            Executor handshakes) {
        return new LinkSecurity(tls, login, handshakes, LinkProfile.ofMirror(mirror), null);
    }

    LinkProfile profile() {
        return profile;
    }

    /** Null for the source of a mirror, whose delays say nothing about this cluster. */
    @Nullable
    PeerNetwork peers() {
        return peers;
    }

    /** Returns whether connections are encrypted. */
    boolean isEncrypted() {
        return tls != null;
    }

    /**
     * Adds the handler that encrypts a new connection. It then fires a
     * {@link io.netty.handler.ssl.SslHandshakeCompletionEvent}.
     *
     * @param host the name or the address that the other broker has registered, which its certificate must have
     */
    void encrypt(SocketChannel channel, String host, int port) {
        SslHandler handler = Objects.requireNonNull(tls).newHandler(channel.alloc(), host, port,
                handshakes);
        handler.setHandshakeTimeoutMillis(profile.handshakeMs());
        channel.pipeline().addLast(handler);
    }

    /**
     * Creates the login of a connection; null if the listener needs none.
     *
     * @param host the name or the address that the other broker has registered
     */
    @Nullable
    LinkLogin login(Shard shard, String host, LinkLogin.Link link) {
        return login == null ? null : new LinkLogin(shard, handshakes, login, profile, host, link);
    }
}
