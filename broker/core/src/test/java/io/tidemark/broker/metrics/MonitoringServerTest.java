package io.tidemark.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.port.SystemClock;
import io.tidemark.sim.LoggedLines;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the responses, and that clients which are slow, silent or many do not keep others from theirs. */
@Timeout(30)
class MonitoringServerTest {
    /** More than the socket buffers of both sides hold. */
    private static final int LARGE_PAGE_LINES = 150_000;

    @RegisterExtension
    private final LoggedLines served = new LoggedLines(MonitoringServer.class);

    @RegisterExtension
    private final LoggedLines collected = new LoggedLines(MetricCollector.class);

    private final List<MetricSource> sources = new CopyOnWriteArrayList<>();
    private final List<String> reasons = new CopyOnWriteArrayList<>();
    private final List<Socket> clients = new ArrayList<>();
    private MonitoringServer server;

    private record Response(int status, String body) {}

    @BeforeEach
    void start() throws IOException {
        MonitoredNode node = new MonitoredNode() {
            @Override
            public List<MetricSource> metrics() {
                return sources;
            }

            @Override
            public List<String> notReadyBecause() {
                return reasons;
            }
        };
        server = MonitoringServer.start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), node,
                SystemClock.INSTANCE);
    }

    @AfterEach
    void stop() throws Exception {
        for (Socket each : clients)
            each.close();
        server.close();
    }

    private Response request(String method, String path) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) URI
                .create("http://127.0.0.1:" + server.port() + path).toURL().openConnection();
        connection.setRequestMethod(method);
        int status = connection.getResponseCode();
        try (InputStream body = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Response(status, new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    private Response get(String path) throws IOException {
        return request("GET", path);
    }

    private Socket connect(String firstBytes) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port());
        clients.add(client);
        client.getOutputStream().write(firstBytes.getBytes(StandardCharsets.US_ASCII));
        return client;
    }

    @Test
    void servesThreePathsByGetAlone() throws IOException {
        sources.add(page -> page.gauge("größe", "Text.", "topic").add(1, "größe"));

        assertThat(get("/metrics")).returns(200, Response::status).extracting(Response::body).asString()
                .contains("größe{topic=\"größe\"} 1\n", "tidemark_metrics_failed_sources 0\n");
        assertThat(get("/health/live").status()).isEqualTo(200);
        assertThat(get("/health/ready").status()).isEqualTo(200);
        assertThat(get("/metrics/x").status()).isEqualTo(404);
        assertThat(request("POST", "/metrics").status()).isEqualTo(405);
    }

    @Test
    void aNodeThatIsNotReadyIsLiveAndSaysWhy() throws IOException {
        reasons.add("The node is starting.");

        assertThat(get("/health/ready")).isEqualTo(new Response(503, "The node is starting.\n"));
        assertThat(get("/health/live").status()).isEqualTo(200);
    }

    @Test
    void aSourceThatFailsIsLeftOut() throws IOException {
        sources.add(_ -> {
            throw new IllegalStateException("broken");
        });
        sources.add(page -> page.gauge("intact", "Intact.").add(7));

        assertThat(get("/metrics").body()).contains("intact 7\n", "tidemark_metrics_failed_sources 1\n");
    }

    @Test
    void aSourceThatHasNoValuesNowIsOneLineOfTheLog() throws IOException {
        sources.add(_ -> {
            throw new ValuesUnavailableException("shard-0 did not respond", new TimeoutException());
        });

        assertThat(get("/metrics").body()).contains("tidemark_metrics_failed_sources 1\n");
        assertThat(collected.messages())
                .containsExactly("Failed to collect some metrics: shard-0 did not respond");
        assertThat(collected.haveStackTrace()).isFalse();
    }

    @Test
    void aNodeThatStopsWhileItIsAskedSaysSoInOneSentence() throws Exception {
        server.stopCollecting();

        assertThat(get("/metrics")).isEqualTo(new Response(503, "The node is stopping.\n"));
        assertThat(get("/health/live").status()).isEqualTo(200);
        assertThat(served.messages()).isEmpty();
    }

    @Test
    void silentAndSlowClientsDelayNoOther() throws IOException {
        for (int i = 0; i < BoundedHttpServers.MAX_CONNECTIONS / 2; i++)
            connect(i % 2 == 0 ? "" : "GET /metr");

        assertThat(get("/metrics").status()).isEqualTo(200);
    }

    @Test
    void furtherConnectionsAreClosed() throws IOException {
        for (int i = 0; i < BoundedHttpServers.MAX_CONNECTIONS; i++)
            connect("GET /metr");

        assertThatThrownBy(() -> {
            if (firstByteOfAFurtherConnection() < 0)
                throw new IOException("closed");
        }).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
    }

    private int firstByteOfAFurtherConnection() throws IOException {
        Socket socket = connect("GET /health/live HTTP/1.1\r\n\r\n");
        socket.setSoTimeout(BoundedHttpServers.REQUEST_SECONDS * 1_000);
        return socket.getInputStream().read();
    }

    @Test
    void clientsThatDoNotReadTheirPagesUseAFewOfThem() throws IOException {
        sources.add(page -> {
            for (int i = 0; i < LARGE_PAGE_LINES; i++)
                page.gauge("large", "Large.", "text").add(i, "x".repeat(100));
        });
        for (int i = 0; i < MonitoringServer.MAX_PAGES; i++)
            assertThat(connect("GET /metrics HTTP/1.1\r\n\r\n").getInputStream().read()).isEqualTo('H');

        assertThat(get("/metrics")).isEqualTo(new Response(503, "Too many clients are reading metrics.\n"));
        assertThat(get("/health/live").status()).isEqualTo(200);
    }

    @Test
    void aPortInUseIsAnError() {
        assertThatThrownBy(() -> MonitoringServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()), new MonitoredNode() {
                    @Override
                    public List<MetricSource> metrics() {
                        return List.of();
                    }

                    @Override
                    public List<String> notReadyBecause() {
                        return List.of();
                    }
                }, SystemClock.INSTANCE)).isInstanceOf(IOException.class);
    }
}
