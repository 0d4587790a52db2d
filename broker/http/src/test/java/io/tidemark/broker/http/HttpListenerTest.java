package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tidemark.broker.http.RawHttpClient.Response;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The protocol and its bounds, on real sockets. After each test, all connections and bytes must be released. */
@Timeout(60)
class HttpListenerTest {
    private static final String CHUNKED = "POST /body HTTP/1.1\nTransfer-Encoding: chunked\n\n";
    private static final String LATER = "GET /later HTTP/1.1\n\n";

    @TempDir
    Path directory;
    private TestHttpNode node;

    @BeforeEach
    void start() throws Exception {
        node = new TestHttpNode(directory, TestHttpNode.LIMITS, "PLAINTEXT", "");
    }

    @AfterEach
    @Timeout(30)
    void stop() throws Exception {
        node.close();
    }

    private void restart(HttpLimits limits, String settings) throws Exception {
        node.close();
        node = new TestHttpNode(directory, limits, "PLAINTEXT", settings);
    }

    private static String post(String path, String body) {
        return "POST " + path + " HTTP/1.1\nContent-Length: " + body.length() + "\n\n" + body;
    }

    @Test
    void segmentsParametersAndHeadersAreDecoded() throws Exception {
        RawHttpClient client = node.connect();
        assertThat(client.get("//a%2Fb/c+d%20%C3%A9/%2525/?x=1+2&x=3&y&z=a;b%3D").body())
                .isEqualTo("GET [a/b, c+d é, %25] {x=[1 2, 3], y=[], z=[a;b=]}");
        assertThat(client.get("http://localhost/a").body()).isEqualTo("GET [a] {}");
        assertThat(client.get("/headers", "A: 1", "a: 2", "Authorization: secret").body())
                .isEqualTo("{a=1,2}");
    }

    static Stream<Arguments> badRequests() {
        String tooLarge = "x".repeat(HttpLimits.MAX_BODY_BYTES + 1);
        return Stream.of(arguments(400, "GET /%zz HTTP/1.1\n\n"), arguments(400, "GET /?a=%4 HTTP/1.1\n\n"),
                arguments(400, "GET /%ff HTTP/1.1\n\n"), arguments(400, "OPTIONS * HTTP/1.1\n\n"),
                arguments(400, "hello\n\n"), arguments(400, post("/", "ÿ")), arguments(400, CHUNKED + "zz\n"),
                arguments(400, "POST / HTTP/1.1\nContent-Length: -1\n\n"),
                arguments(400, "POST / HTTP/1.1\nContent-Length: 1\nContent-Length: 2\n\n"),
                arguments(400, "POST / HTTP/1.1\nContent-Length: 5\nTransfer-Encoding: chunked\n\n0\n\n"),
                arguments(400, "GET / HTTP/1.1\nHost: a\nHost: b\n\n"),
                arguments(403, "GET / HTTP/1.1\nHost: other.example\n\n"),
                arguments(413, post("/", tooLarge)),
                arguments(413, CHUNKED + Integer.toHexString(tooLarge.length()) + "\n" + tooLarge),
                arguments(413, "POST / HTTP/1.1\nExpect: 100-continue\nContent-Length: 99999999999\n\n"),
                arguments(414, "GET /" + "x".repeat(HttpLimits.MAX_LINE_BYTES)),
                arguments(414, "GET " + "/x".repeat(101) + " HTTP/1.1\n\n"),
                arguments(415, "POST / HTTP/1.1\nContent-Encoding: gzip\n\n"),
                arguments(417, "POST / HTTP/1.1\nExpect: more\n\n"),
                arguments(431, "GET / HTTP/1.1\nA: " + "x".repeat(HttpLimits.MAX_HEADER_BYTES)),
                arguments(431, "GET / HTTP/1.1\n" + "A: 1\n".repeat(HttpLimits.MAX_HEADERS + 1)),
                arguments(501, "POST / HTTP/1.1\nTransfer-Encoding: gzip, chunked\n\n"));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("badRequests")
    void aBadRequestGetsTheApplicationsRefusalAndEndsItsConnection(int status, String request)
            throws Exception {
        RawHttpClient client = node.connect().send(request + LATER);
        Response response = client.read();
        assertThat(response.status()).isEqualTo(status);
        assertThat(response.body()).startsWith("refused: ");
        assertThat(response.head()).contains("nosniff", "Connection: close");
        assertThat(client.isClosedByServer()).isTrue();
        assertThat(node.pending).isEmpty();
    }

    @Test
    void bodiesArriveUpToTheLimitInChunksAndAfterContinue() throws Exception {
        RawHttpClient client = node.connect();
        String largest = "0123456789abcdef".repeat(HttpLimits.MAX_BODY_BYTES / 16);
        assertThat(client.send(post("/body", largest)).read().body()).isEqualTo(largest);
        assertThat(client.send(CHUNKED + "1\nÃ\n1\n©\n0\n\n").read().body()).isEqualTo("é");
        assertThat(client.send("PUT /body HTTP/1.1\nExpect: 100-continue\nContent-Length: 2\n\n").readHead())
                .startsWith("HTTP/1.1 100");
        assertThat(client.send("ab").read().body()).isEqualTo("ab");
    }

    @Test
    void aBodyMayHaveAByteOrderMarkOrADeclaredCharset() throws Exception {
        RawHttpClient client = node.connect();
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
                StandardCharsets.UTF_16BE)) {
            String bytes = new String("\uFEFFé".getBytes(charset), StandardCharsets.ISO_8859_1);
            assertThat(client.send(post("/body", bytes)).read().body()).isEqualTo("é");
        }
        String wide = "POST /body HTTP/1.1\nContent-Type: text/plain; charset=utf-16le\nContent-Length: 2\n\n";
        assertThat(client.send(wide + "a\0").read().body()).isEqualTo("a");
        assertThat(node.connect().send(post("/body", "a\0")).read().body())
                .contains("UTF-16 without a byte-order mark");
        String declared = "POST /body HTTP/1.1\nContent-Type: text/plain; charset=windows-1252\nContent-Length: 2\n\n";
        assertThat(client.send(declared + "éa").read().body()).isEqualTo("éa");
        assertThat(client.send(declared + "Ã©").read().body()).isEqualTo("é");
    }

    @Test
    void headGetsTheLengthOfGetWithoutTheBody() throws Exception {
        RawHttpClient client = node.connect();
        assertThat(client.send("HEAD / HTTP/1.1\n\n").readHead()).isEqualTo(client.get("/").head());
    }

    @Test
    void notModifiedStatesNoLengthThatACacheCouldTakeForItsCopy() throws Exception {
        RawHttpClient client = node.connect().send(LATER);
        node.pending.take().complete(TestHttpNode.reply(304, ""));
        assertThat(client.readHead()).doesNotContain("Content-Length");
        assertThat(client.get("/").status()).isEqualTo(200);
    }

    @Test
    void pipelinedRequestsAreServedOneAfterTheOther() throws Exception {
        RawHttpClient client = node.connect().send(LATER + LATER);
        for (int i = 0; i < 1_000; i++)
            client.send(post("/body", "n" + i));
        client.send("GET /last HTTP/1.0\n\n");
        for (String each : List.of("first", "second")) {
            CompletableFuture<HttpReply> reply = node.pending.take();
            assertThat(node.pending).isEmpty();
            reply.complete(TestHttpNode.reply(200, each));
            assertThat(client.read().body()).isEqualTo(each);
        }
        for (int i = 0; i < 1_000; i++)
            assertThat(client.read().body()).isEqualTo("n" + i);
        assertThat(client.read().body()).contains("last");
        assertThat(client.isClosedByServer()).isTrue();
    }

    @Test
    void aFailureOfTheApplicationIsA500WithoutItsDetails() throws Exception {
        RawHttpClient client = node.connect();
        assertThat(client.get("/bug").body()).startsWith("refused: ").doesNotContain("of a test");
        client.send(LATER);
        node.pending.take().complete(new HttpReply(200, Map.of("A", "1\r\nB: 2"), ByteBuffer.allocate(0)));
        assertThat(client.read().status()).isEqualTo(500);
        assertThat(node.metrics()).contains("tidemark_http_responses_total{status=\"500\"} 2\n");
    }

    @Test
    void whileAnUnreadReplyFillsTheBudgetOnlySmallBodiesPass() throws Exception {
        RawHttpClient slow = node.connect().send(LATER);
        int size = (int) TestHttpNode.LIMITS.maxBufferedBytes();
        node.pending.take().complete(new HttpReply(200, Map.of(), ByteBuffer.allocate(size)));
        node.awaitMetric("tidemark_http_buffered_bytes " + size);
        String large = "x".repeat(100_000);
        assertThat(node.connect().send(post("/", large)).read().status()).isEqualTo(503);
        RawHttpClient other = node.connect().send(LATER);
        node.pending.take().complete(TestHttpNode.reply(200, large));
        assertThat(other.read().status()).isEqualTo(503);
        assertThat(node.connect().send(post("/body", "small")).read().body()).isEqualTo("small");

        slow.close();
        node.awaitMetric("tidemark_http_buffered_bytes 0");
        assertThat(node.connect().send(post("/body", large)).read().body()).isEqualTo(large);
    }

    @Test
    void aConnectionMayBeIdleForLongerThanARequestMayTake() throws Exception {
        restart(new HttpLimits(10, 1 << 20, 1_000).withIdleMs(60_000), "");
        RawHttpClient unused = node.connect();
        RawHttpClient used = node.connect();
        used.get("/");

        assertThat(node.connect().send(CHUNKED + "5\nab").read().status()).isEqualTo(408);

        assertThat(unused.get("/").status()).isEqualTo(200);
        assertThat(used.get("/").status()).isEqualTo(200);
    }

    @Test
    void repliesAndRefusalsHaveADate() throws Exception {
        node.clock.jumpWallMs(784_111_777_000L - node.clock.wallMs());
        for (String target : List.of("/", "/%zz"))
            assertThat(node.connect().get(target).head()).contains("Date: Sun, 06 Nov 1994 08:49:37 GMT");
    }

    @Test
    void idleAndSlowClientsAreDisconnected() throws Exception {
        restart(new HttpLimits(10, 1 << 30, 2_000), "");
        RawHttpClient idle = node.connect();
        RawHttpClient inHead = node.connect().send("GET / HTTP/1.1\nA:");
        RawHttpClient inBody = node.connect().send(CHUNKED + "5\nab");
        node.connect().send(LATER);
        node.pending.take().complete(new HttpReply(200, Map.of(), ByteBuffer.allocate(32 << 20)));
        assertThat(idle.isClosedByServer()).isTrue();
        assertThat(inHead.isClosedByServer()).isTrue();
        assertThat(inBody.read().status()).isEqualTo(408);
        inBody.close();
        node.awaitMetric("tidemark_http_connections 0");
    }

    @ParameterizedTest
    @CsvSource({"1,''", "10,max.connections.per.ip=1"})
    void aConnectionCountsForTheLimitsUntilItsCallHasEnded(int max, String settings) throws Exception {
        restart(new HttpLimits(max, 1 << 20, 60_000), settings);
        RawHttpClient first = node.connect().send(post("/later", "body"));
        CompletableFuture<HttpReply> reply = node.pending.take();
        first.close();
        assertThat(node.connect().isClosedByServer()).isTrue();
        assertThat(node.refusals).singleElement().asString().contains("too many connections");
        reply.complete(TestHttpNode.reply(200, ""));
        node.awaitMetric("tidemark_http_connections 0");
        assertThat(node.connect().get("/").status()).isEqualTo(200);
    }

    @Test
    void aShutdownLetsCallsInProgressFinish() throws Exception {
        RawHttpClient idle = node.connect();
        RawHttpClient busy = node.connect().send(LATER);
        CompletableFuture<HttpReply> reply = node.pending.take();
        FutureTask<Boolean> closing = new FutureTask<>(() -> {
            node.listener.close();
            return true;
        });
        Thread.ofVirtual().start(closing);
        assertThat(idle.isClosedByServer()).isTrue();
        reply.complete(TestHttpNode.reply(200, "done"));
        assertThat(busy.read().head()).contains("200 OK", "Connection: close");
        closing.get();
    }
}
