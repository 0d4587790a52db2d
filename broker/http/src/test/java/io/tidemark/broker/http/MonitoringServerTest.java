package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.metrics.ValuesUnavailableException;
import io.tidemark.common.system.SystemClock;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the responses, and that clients which are slow, silent or many do not keep others from theirs. */
@Timeout(30)
class MonitoringServerTest {
    /** More than the socket buffers of both sides hold. */
    private static final int LARGE_PAGE_LINES = 150_000;
    private static final String METRICS = "GET /metrics HTTP/1.1\r\n\r\n";
    private static final int MAX_CONNECTIONS = MonitoringServer.LIMITS.maxConnections();

    @RegisterExtension
    private final LoggedLines collected = new LoggedLines(MetricCollector.class);

    private final List<MetricSource> sources = new CopyOnWriteArrayList<>();
    private final List<String> reasons = new CopyOnWriteArrayList<>();
    private final List<Socket> clients = new ArrayList<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile Supplier<List<String>> readiness = () -> reasons;
    private MonitoringServer server;

    private record Response(int status, String body) {}

    @BeforeEach
    void start() throws IOException {
        server = start(0, MonitoringServer.LIMITS);
    }

    private MonitoringServer start(int port, HttpLimits limits) throws IOException {
        return new MonitoringServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                new KnownHosts(NodeConfigs.of("listeners=PLAINTEXT://kafka.example:9092,CONTROLLER://:9093",
                        "http.allowed.hosts=proxy.example"), "127.0.0.1"),
                limits,
                () -> sources, () -> readiness.get(), SystemClock.INSTANCE);
    }

    private void restart(int timeoutMs) throws Exception {
        server.close();
        server = start(0, new HttpLimits(MAX_CONNECTIONS, 1 << 20, timeoutMs));
    }

    @AfterEach
    void stop() throws Exception {
        released.complete(true);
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
        assertThat(get("/metrics/").status()).isEqualTo(404);
        assertThat(request("POST", "/metrics").status()).isEqualTo(405);
        assertThat(new RawHttpClient(connect("HEAD /metrics HTTP/1.1\r\n\r\n")).readHead())
                .contains(" 405 ", "Allow: GET", "Date: ");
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
    void aNodeThatStopsWhileItIsAskedClosesTheConnectionQuietly() throws Exception {
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        sources.add(_ -> {
            asked.complete(true);
            released.join();
        });
        RawHttpClient client = new RawHttpClient(connect(METRICS));
        asked.get();
        server.close();

        assertThat(client.isClosedByServer()).isTrue();
        assertThat(collected.messages()).isEmpty();
    }

    @Test
    void silentAndSlowClientsDelayNoOther() throws IOException {
        for (int i = 0; i < MAX_CONNECTIONS / 2; i++)
            connect(i % 2 == 0 ? "" : "GET /metr");

        assertThat(get("/metrics").status()).isEqualTo(200);
    }

    @Test
    void furtherConnectionsAreClosed() throws IOException {
        for (int i = 0; i < MAX_CONNECTIONS; i++)
            connect("GET /metr");

        assertThatThrownBy(() -> {
            if (firstByteOfAFurtherConnection() < 0)
                throw new IOException("closed");
        }).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
    }

    private int firstByteOfAFurtherConnection() throws IOException {
        Socket socket = connect("GET /health/live HTTP/1.1\r\n\r\n");
        socket.setSoTimeout((int) MonitoringServer.LIMITS.timeoutMs());
        return socket.getInputStream().read();
    }

    /** Adds a source whose values differ from page to page. */
    private void addLargeSource() {
        AtomicInteger pages = new AtomicInteger();
        sources.add(page -> {
            int number = pages.incrementAndGet();
            for (int i = 0; i < LARGE_PAGE_LINES; i++)
                page.gauge("large", "Large.", "text").add(number, "x".repeat(100));
        });
    }

    private void requestAllPagesAndReadNone() throws IOException {
        for (int i = 0; i < MetricCollector.MAX_PAGES; i++)
            assertThat(new RawHttpClient(connect(METRICS)).readHead()).startsWith("HTTP/1.1 200");
    }

    private void awaitPage() throws IOException {
        while (get("/metrics").status() != 200)
            LockSupport.parkNanos(10_000_000);
    }

    @Test
    void clientsThatDoNotReadTheirPagesUseAFewOfThemUntilTheyDisconnect() throws IOException {
        addLargeSource();
        requestAllPagesAndReadNone();

        assertThat(get("/metrics")).isEqualTo(new Response(503, "Too many clients are reading metrics.\n"));
        assertThat(get("/health/live").status()).isEqualTo(200);
        assertThat(get("/health/ready").status()).isEqualTo(200);
        clients.getFirst().close();
        awaitPage();
    }

    @Test
    void aSharedPageKeepsItsValuesUntilItsSlowestReaderHasThem() throws IOException {
        sources.add(_ -> released.join());
        addLargeSource();
        RawHttpClient first = new RawHttpClient(connect(METRICS));
        get("/health/live");
        RawHttpClient fast = new RawHttpClient(connect(METRICS));
        RawHttpClient slow = new RawHttpClient(connect(METRICS));
        get("/health/live");
        released.complete(true);
        first.read();
        fast.read();
        awaitPage();
        awaitPage();

        assertThat(slow.read().body().lines().filter(each -> each.startsWith("large")).distinct().count())
                .isOne();
    }

    @Test
    void silentAndSlowClientsAreDisconnected() throws Exception {
        restart(3_000);
        addLargeSource();
        requestAllPagesAndReadNone();

        for (Socket each : List.of(connect(""), connect("GET /metr")))
            assertThat(each.getInputStream().read()).isNegative();
        awaitPage();
    }

    @Test
    void whatIsStuckTimesOutAndTheNodeStaysLive() throws Exception {
        restart(2_000);
        sources.add(_ -> released.join());
        List<RawHttpClient> scrapes = new ArrayList<>();
        for (int i = 0; i < MetricCollector.MAX_PAGES; i++)
            scrapes.add(new RawHttpClient(connect(METRICS)));
        assertThat(get("/health/ready").status()).isEqualTo(200);
        readiness = () -> List.of(released.join().toString());

        assertThat(get("/health/ready")).isEqualTo(new Response(503, "Timed out checking the node.\n"));
        for (RawHttpClient each : scrapes)
            assertThat(each.read().body()).isEqualTo("Timed out collecting metrics.\n");
        assertThat(get("/metrics")).isEqualTo(new Response(503, "Timed out collecting metrics.\n"));
        assertThat(get("/health/live").status()).isEqualTo(200);
        released.complete(true);
        assertThat(get("/metrics").status()).isEqualTo(200);
    }

    @Test
    void healthIsServedWhileTheOtherListenerIsFullAndStuck(@TempDir Path directory) throws Exception {
        TestHttpNode other = new TestHttpNode(directory, new HttpLimits(2, 1 << 20, 60_000),
                "PLAINTEXT", "max.connections=2");
        other.connect().get("/");
        RawHttpClient last = other.connect();
        last.get("/");
        assertThat(other.connect().isClosedByServer()).isTrue();
        last.send("GET /later/block HTTP/1.1\n\n");
        CompletableFuture<HttpReply> blocking = other.pending.take();
        try {
            for (String path : List.of("/health/live", "/health/ready", "/metrics"))
                assertThat(get(path).status()).isEqualTo(200);
        } finally {
            blocking.complete(TestHttpNode.reply(200, ""));
            other.close();
        }
    }

    @Test
    void aClientThatHasEndedItsOutputGetsItsPage() throws IOException {
        addLargeSource();
        Socket socket = connect(METRICS);
        socket.shutdownOutput();
        RawHttpClient client = new RawHttpClient(socket);

        assertThat(client.read().body()).endsWith("tidemark_metrics_failed_sources 0\n");
        assertThat(client.isClosedByServer()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1\r\nHost: a\r\n\n", "1.1\r\nHost: a\n\n", "1.0\n\n",
        "1.1 \r\nHost: a\r\nHost: b\r\n\r\n"})
    void aProbeThatIsWrittenWithEchoIsAnswered(String rest) throws IOException {
        Socket probe = connect("");
        probe.setTcpNoDelay(true);
        for (byte each : ("GET /health/ready HTTP/" + rest).getBytes(StandardCharsets.US_ASCII))
            probe.getOutputStream().write(each);

        assertThat(probe.getInputStream().readAllBytes()).asString(StandardCharsets.UTF_8)
                .startsWith("HTTP/1.1 200 OK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.0\r\n", "1.0\r\n\n", "1.1\r\nHost: a\r\n"})
    void aProbeMayEndItsHeadersByEndingItsOutput(String rest) throws IOException {
        Socket probe = connect("GET /health/ready HTTP/" + rest);
        probe.shutdownOutput();

        assertThat(probe.getInputStream().readAllBytes()).asString(StandardCharsets.UTF_8)
                .startsWith("HTTP/1.1 200 OK");
    }

    @Test
    void clientsThatKeepTheirConnectionsOpenUseUpNone() throws IOException {
        for (int i = 0; i < 2 * MAX_CONNECTIONS; i++)
            assertThat(new RawHttpClient(connect("")).get("/health/live").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"page.example:9404,403", "10.1.0.7:9404,200", "tidemark-1:9404,200", "kafka.example:9404,200",
        "proxy.example,200", "tidemark-0.tidemark-nodes.prod.svc:9404,200"})
    void onlyTheNamesOfTheNodeGetMetrics(String host, int status) throws IOException {
        assertThat(new RawHttpClient(connect("GET /metrics HTTP/1.1\r\nhost: " + host + "\r\n\r\n")).read()
                .status()).isEqualTo(status);
    }

    @Test
    void largeHeadersAreRefused() throws IOException {
        assertThat(new RawHttpClient(connect(""))
                .get("/metrics", "A: " + "x".repeat(HttpLimits.MAX_HEADER_BYTES))
                .status()).isEqualTo(431);
    }

    @Test
    void aPortInUseIsAnError() {
        assertThatThrownBy(() -> start(server.port(), MonitoringServer.LIMITS))
                .isInstanceOf(IOException.class);
    }
}
