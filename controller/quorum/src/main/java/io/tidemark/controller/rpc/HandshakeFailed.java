package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import io.netty.handler.codec.DecoderException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A peer has accepted a connection, but TLS or the login failed, or the peer closed it before it answered the hello. */
final class HandshakeFailed extends RemotingException {
    private static final long serialVersionUID = 1L;

    HandshakeFailed(String why) {
        super(why);
    }

    /** @param cause the error of the connection; null if it was closed without one */
    static HandshakeFailed of(@Nullable Throwable cause) {
        Throwable failure = cause instanceof DecoderException ? cause.getCause() : cause;
        if (failure instanceof SSLException)
            return new HandshakeFailed("the TLS handshake failed (" + rootCause(failure).getMessage()
                    + "); check ssl.keystore.* and ssl.truststore.* of the controller listener on both nodes");
        return new HandshakeFailed(
                "it closed the connection during the handshake; check that this is the port of its controller listener,"
                        + " and not of one for clients, that both nodes use the same protocol for the controller listener in"
                        + " listener.security.protocol.map, and with TLS that it trusts this node's certificate");
    }

    /** The TLS engine wraps the reason why a certificate is not trusted. */
    private static Throwable rootCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootCause(cause);
    }
}
