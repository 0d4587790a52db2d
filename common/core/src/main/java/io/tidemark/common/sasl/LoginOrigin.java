package io.tidemark.common.sasl;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/**
 * The connection of a login, as a principal builder sees it.
 *
 * @param session empty without TLS
 */
public record LoginOrigin(InetAddress address, Optional<SSLSession> session) {
    /** A client on this machine, without TLS. */
    public static final LoginOrigin LOCAL = new LoginOrigin(InetAddress.getLoopbackAddress(),
            Optional.empty());

    /** Describes a connection after its TLS handshake. */
    public static LoginOrigin of(Channel channel) {
        return new LoginOrigin(
                channel.remoteAddress() instanceof InetSocketAddress remote ? remote.getAddress()
                        : LOCAL.address(),
                Optional.ofNullable(channel.pipeline().get(SslHandler.class))
                        .map(tls -> tls.engine().getSession()));
    }
}
