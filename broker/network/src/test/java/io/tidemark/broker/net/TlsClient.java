package io.tidemark.broker.net;

import io.netty.pkitesting.X509Bundle;
import io.tidemark.common.tls.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Arrays;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Opens sockets with Java's TLS. */
final class TlsClient {
    private final SSLContext context;

    /** @param own the client's certificate; null for none */
    TlsClient(TestAuthority trusted, @Nullable X509Bundle own) throws GeneralSecurityException, IOException {
        context = SSLContext.getInstance("TLS");
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", trusted.certificate());
        trust.init(store);
        KeyManagerFactory keys = own == null ? null : own.toKeyManagerFactory();
        context.init(keys == null ? null : keys.getKeyManagers(), trust.getTrustManagers(), null);
    }

    /** Connects, and completes the handshake. */
    RawClient connect(int port, String... protocols) throws IOException {
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", port,
                true);
        if (protocols.length > 0)
            socket.setEnabledProtocols(Arrays.copyOf(protocols, protocols.length));
        RawClient client = new RawClient(socket);
        socket.startHandshake();
        return client;
    }
}
