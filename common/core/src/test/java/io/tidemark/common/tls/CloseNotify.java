package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.TrustManager;

/** Closes a connection as Python's asyncio does: sends close_notify, and leaves the socket open. */
public final class CloseNotify {
    private static final int TIMEOUT_MS = 5_000;
    private static final int HEADER_BYTES = 5;
    private static final int BUFFER_BYTES = 1 << 16;

    private CloseNotify() {}

    /** Requires that the server on a loopback port sends its own close_notify, and then closes the socket. */
    public static void requireAnswer(int port, TestAuthority authority, String protocol) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(authority.issue("CN=client").toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {authority.trustManager()}, null);
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        client.setEnabledProtocols(new String[] {protocol});
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MS);
            client.beginHandshake();
            while (client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
                switch (client.getHandshakeStatus()) {
                    case NEED_TASK -> client.getDelegatedTask().run();
                    case NEED_WRAP -> send(client, socket);
                    default -> receive(client, socket);
                }
            }
            client.closeOutbound();
            send(client, socket);
            while (!client.isInboundDone())
                receive(client, socket);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static void send(SSLEngine client, Socket socket) throws IOException {
        ByteBuffer records = ByteBuffer.allocate(BUFFER_BYTES);
        client.wrap(ByteBuffer.allocate(0), records);
        socket.getOutputStream().write(records.array(), 0, records.position());
    }

    private static void receive(SSLEngine client, Socket socket) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(BUFFER_BYTES)
                .put(socket.getInputStream().readNBytes(HEADER_BYTES));
        assertThat(record.position()).as("the bytes of the next record's header").isEqualTo(HEADER_BYTES);
        record.put(socket.getInputStream().readNBytes(record.getShort(HEADER_BYTES - Short.BYTES)));
        client.unwrap(record.flip(), ByteBuffer.allocate(BUFFER_BYTES));
    }
}
