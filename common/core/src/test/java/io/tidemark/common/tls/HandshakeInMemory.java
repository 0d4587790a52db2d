package io.tidemark.common.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import javax.net.ssl.SSLPeerUnverifiedException;

/** A TLS handshake between two contexts, without a network. */
final class HandshakeInMemory {
    private HandshakeInMemory() {}

    /** Returns the subject of the server's certificate. */
    static String between(SslContext server, SslContext client) throws SSLPeerUnverifiedException {
        EmbeddedChannel serving = new EmbeddedChannel();
        EmbeddedChannel connecting = new EmbeddedChannel();
        SslHandler handler = client.newHandler(connecting.alloc(), "localhost", 9092);
        SslHandler serverHandler = server.newHandler(serving.alloc());
        serving.pipeline().addLast(serverHandler);
        connecting.pipeline().addLast(handler);
        while (!handler.handshakeFuture().isDone()) {
            pass(connecting, serving);
            pass(serving, connecting);
        }
        handler.handshakeFuture().syncUninterruptibly();
        // With TLS 1.3 the client is done before the server has checked its certificate.
        pass(connecting, serving);
        if (!serverHandler.handshakeFuture().isSuccess())
            throw new AssertionError("the server has not accepted the client",
                    serverHandler.handshakeFuture().cause());
        String subject = handler.engine().getSession().getPeerPrincipal().getName();
        connecting.finishAndReleaseAll();
        serving.finishAndReleaseAll();
        return subject;
    }

    private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        for (Object bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound())
            to.writeInbound(bytes);
    }
}
