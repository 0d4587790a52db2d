package io.tidemark.broker.net;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.security.TlsFailure;
import io.tidemark.common.system.OutOfMemory;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for the TLS handshake of a client: then authenticates the client by its certificate, or logs why it is refused.
 * Removes itself afterwards. Owned by the connection's shard.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed close closes the channel, which is handled.
final class ClientHandshake extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientHandshake.class);

    private final ClientConnection connection;
    private final SslHandler tls;
    private final ListenerSecurity security;
    private final NetCounters counters;

    ClientHandshake(ClientConnection connection, SslHandler tls, ListenerSecurity security,
            NetCounters counters) {
        this.connection = connection;
        this.tls = tls;
        this.security = security;
        this.counters = counters;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            context.fireUserEventTriggered(event);
            return;
        }
        if (!handshake.isSuccess()) {
            refuse(context, TlsFailure.of(handshake.cause()));
            return;
        }
        try {
            security.principal(tls.engine().getSession(), connection.remoteAddress())
                    .ifPresent(connection::onAuthenticated);
            connection.onEncrypted();
            context.pipeline().remove(this);
        } catch (IOException | RuntimeException e) {
            refuse(context,
                    new TlsFailure("failed to derive a principal from its certificate: " + e.getMessage(),
                            "correct ssl.principal.mapping.rules"));
        }
    }

    private void refuse(ChannelHandlerContext context, TlsFailure failure) {
        counters.closed(CloseReason.TLS_HANDSHAKE);
        security.refuse(connection, failure);
        context.close();
    }

    /** Ignores the exception of a failed handshake, of which the event has told already. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        OutOfMemory.escalate(cause);
        LOG.debug("TLS handshake with {} failed: {}", connection, cause.toString());
        context.close();
    }
}
