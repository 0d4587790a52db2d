package io.tidemark.broker.net;

import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.tidemark.broker.authentication.ListenerAuthentication;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.broker.net.security.TlsFailure;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.sasl.Objection;
import io.tidemark.common.sasl.PrincipalPlugin;
import io.tidemark.common.tls.ListenerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;
import org.jspecify.annotations.Nullable;

/** Secures the connections of one client listener, as its protocol requires it. Safe on any thread. */
final class ListenerSecurity {
    /**
     * How long a client may take for the TLS handshake, from the connection on. Kafka's clients give up after 10 s at
     * first ({@code socket.connection.setup.timeout.ms}).
     */
    static final int HANDSHAKE_MS = 10_000;

    private final Listener listener;
    private final @Nullable ListenerTls tls;
    private final ConnectionSecurity node;
    private final DefaultKafkaPrincipalBuilder principals;
    private final Optional<PrincipalPlugin> plugin;
    private final ConnectionLogin.@Nullable Shared logins;

    private ListenerSecurity(Listener listener, ConnectionSecurity node, String mappingRules) {
        this.listener = listener;
        this.node = node;
        tls = node.tls().of(listener.name());
        ListenerAuthentication authentication = node.authentication().of(listener.name());
        logins = authentication == null ? null
                : new ConnectionLogin.Shared(authentication, node);
        principals = new DefaultKafkaPrincipalBuilder(null, SslPrincipalMapper.fromRules(mappingRules));
        plugin = node.authentication().principalPlugin(listener.name());
    }

    /**
     * Returns the security of a listener.
     *
     * @throws IOException if a setting cannot be used, with a sentence for the operator
     */
    static ListenerSecurity of(NodeConfig config, Listener listener, ConnectionSecurity node)
            throws IOException {
        String rules = config.forListener(listener.name(), SecurityKeys.SSL_PRINCIPAL_MAPPING_RULES);
        try {
            return new ListenerSecurity(listener, node, rules);
        } catch (IllegalArgumentException | KafkaException e) {
            throw new IOException("Failed to open listener %s: %s; correct ssl.principal.mapping.rules."
                    .formatted(listener, e.getMessage()), e);
        }
    }

    ClientAudit audit() {
        return node.audit();
    }

    /** Returns whether connections are encrypted. */
    boolean isEncrypted() {
        return tls != null;
    }

    /** Returns what the logins of the clients share; null if they need not log in by SASL. */
    ConnectionLogin.@Nullable Shared logins() {
        return logins;
    }

    /** Adds the handlers that encrypt a new connection. */
    void encrypt(SocketChannel channel, ClientConnection connection, NetCounters counters) {
        // A connection from a controller's port is encrypted already.
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (handler == null) {
            handler = Objects.requireNonNull(tls).newServerHandler(channel, channel.eventLoop());
            handler.setHandshakeTimeoutMillis(HANDSHAKE_MS);
            channel.pipeline().addLast(handler);
        }
        // Otherwise each TLS record gets a buffer of its own, and a piece takes two writes to the socket.
        handler.setWrapDataSize(WaitingResponses.PIECE_BYTES);
        channel.config().setAllocator(new TlsAllocator(channel.alloc()));
        channel.pipeline().addLast(new ClientHandshake(connection, handler, this, counters));
    }

    /**
     * Returns the principal of a client by its certificate, or the anonymous one if it has shown none; empty where
     * clients log in by SASL, or a plug-in builds it.
     *
     * @throws IOException if the name in the certificate cannot be mapped
     */
    Optional<KafkaPrincipal> principal(SSLSession session, InetAddress client) throws IOException {
        if (listener.protocol() != SecurityProtocol.SSL || plugin.isPresent())
            return Optional.empty();
        try {
            return Optional
                    .of(principals.build(new SslAuthenticationContext(session, client, listener.name())));
        } catch (KafkaException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the principal builder, if the listener has one and no SASL. */
    Optional<PrincipalPlugin> plugin() {
        return plugin;
    }

    /** Closes the connection of a client that has no principal. */
    void refuse(ClientConnection client, Objection objection) {
        node.onRefused(objection, client.remoteAddress());
        client.close(CloseReason.NOT_AUTHENTICATED, objection.sentence());
    }

    /** Logs that a client is refused, unless it has closed the connection itself. */
    void refuse(ClientConnection client, TlsFailure failure) {
        if (!failure.equals(TlsFailure.CLOSED))
            node.onRefused(new Objection(failure.cause(),
                    "on the listener %s, %s".formatted(listener.name(), failure.sentence())),
                    client.remoteAddress());
    }
}
