package io.tidemark.broker.net.link;

import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.common.config.Listeners;
import io.tidemark.common.port.Shard;
import io.tidemark.common.sasl.NodeLogin;
import io.tidemark.common.tls.ListenerTls;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Secures the connections to other brokers, as the listener between brokers requires it. Safe on any thread.
 */
public final class LinkSecurity {
    /** For a listener that speaks PLAINTEXT. */
    public static final LinkSecurity NONE = new LinkSecurity(null, null, Runnable::run);

    /** How long a TLS handshake may take; the first ones of two nodes that start take long. */
    private static final int HANDSHAKE_MS = 5_000;

    private final @Nullable ListenerTls tls;
    private final @Nullable NodeLogin login;
    private final Executor handshakes;

    private LinkSecurity(@Nullable ListenerTls tls, @Nullable NodeLogin login, Executor handshakes) {
        this.tls = tls;
        this.login = login;
        this.handshakes = handshakes;
    }

    /** Returns the security of the node's listener between brokers. */
    public static LinkSecurity of(Listeners listeners, ConnectionSecurity security) {
        return new LinkSecurity(security.tls().of(listeners.interBroker()),
                security.authentication().login(), security.handshakes());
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
        SslHandler handler = Objects.requireNonNull(tls).client().newHandler(channel.alloc(), host, port,
                handshakes);
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MS);
        channel.pipeline().addLast(handler);
    }

    /**
     * Creates the login of a connection; null if the listener needs none.
     *
     * @param host the name or the address that the other broker has registered
     */
    @Nullable
    LinkLogin login(Shard shard, String host, LinkLogin.Link link) {
        return login == null ? null : new LinkLogin(shard, handshakes, login, host, link);
    }
}
