package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProtocolProbeTest {
    private static final Map<String, Object> WITH_TLS = Map.of("security.protocol", "SSL");

    private HttpServer http;

    @BeforeEach
    void startHttp() throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        // Without threads, the connection of the admin client would block the server.
        http.setExecutor(task -> Thread.ofVirtual().start(task));
        http.start();
    }

    @AfterEach
    void stopHttp() {
        http.stop(0);
    }

    private String httpAddress() {
        return "127.0.0.1:" + http.getAddress().getPort();
    }

    @Test
    void aCommandAtAnHttpPortSaysSo() throws Exception {
        try (ClusterClient client = ClusterClient.connect(Map.of("bootstrap.servers", httpAddress()))) {
            assertThatThrownBy(client::brokers).hasMessageStartingWith(httpAddress() + " speaks HTTP,");
        }
    }

    @Test
    void aMetricsPortIsNamed() throws Exception {
        http.createContext("/metrics", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        assertThat(new ProtocolProbe(Map.of()).mismatch(httpAddress())).get().asString()
                .contains("is a metrics port");
    }

    @Test
    void aPortWithTlsIsNamed() throws Exception {
        try (ServerSocket server = SSLServerSocketFactory.getDefault().createServerSocket(0, 5,
                InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> {
                while (!server.isClosed()) {
                    try (Socket socket = server.accept()) {
                        ((SSLSocket) socket).startHandshake();
                    } catch (IOException _) {
                        // Without a certificate, each handshake ends with an alert.
                    }
                }
            });
            assertThat(new ProtocolProbe(Map.of()).mismatch("127.0.0.1:" + server.getLocalPort())).get()
                    .asString().contains("speaks TLS");
        }
    }

    @Test
    void oneBrokerAmongTheServersIsEnoughUnlessItLacksTls() throws Exception {
        try (PlayedBroker broker = new PlayedBroker(List.of(), ApiKeys.DESCRIBE_CLUSTER,
                (_, _) -> new DescribeClusterResponseData())) {
            assertThat(new ProtocolProbe(Map.of()).mismatch(httpAddress() + "," + broker.address()))
                    .isEmpty();
            assertThat(new ProtocolProbe(WITH_TLS).mismatch(broker.address())).get().asString()
                    .contains("does not speak TLS");
        }
    }

    @Test
    void aResponseToTheClientEndsTheProbe() throws Exception {
        assertThat(new ProtocolProbe(Map.of(), () -> true).mismatch(httpAddress())).isEmpty();
    }

    @Test
    void aSilentServerMayBeAStartingBroker() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertThat(new ProtocolProbe(Map.of()).mismatch("127.0.0.1:" + silent.getLocalPort())).isEmpty();
        }
    }
}
