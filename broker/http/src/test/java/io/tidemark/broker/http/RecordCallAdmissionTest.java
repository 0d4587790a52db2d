package io.tidemark.broker.http;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the listener does for records, on real sockets. After each test, all connections and bytes must be released. */
@Timeout(60)
class RecordCallAdmissionTest {
    private static final int BUDGET_BYTES = 1 << 20;
    private static final String LATER = "GET /records/later HTTP/1.1\n\n";

    private TestHttpNode node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new TestHttpNode(directory, new HttpLimits(8, BUDGET_BYTES, 60_000), "PLAINTEXT",
                "http.allowed.hosts=proxy.example\n");
    }

    @AfterEach
    @Timeout(30)
    void stop() throws Exception {
        node.close();
    }

    private static String post(String path, int bytes) {
        return "POST " + path + " HTTP/1.1\nContent-Length: " + bytes + "\n\n" + "x".repeat(bytes);
    }

    @Test
    void recordsLeaveAQuarterOfTheConnectionsToTheRegistry() throws Exception {
        for (int i = 0; i < 6; i++)
            assertThat(node.connect().get("/records").status()).isEqualTo(200);

        assertThat(node.connect().get("/records").body()).startsWith("records refused")
                .contains("limit of 6");
        assertThat(node.connect().get("/subjects").status()).isEqualTo(200);
    }

    @Test
    void allWaitingConnectionsAreAcceptedBeforeTheFirstIsServed() throws Exception {
        String blocking = "GET /later/block HTTP/1.1\n\n";
        node.connect().send(blocking);
        CompletableFuture<HttpReply> first = node.pending.take();
        node.connect().send(blocking);
        for (int i = 0; i < 6; i++)
            node.connect();

        first.complete(TestHttpNode.reply(200, ""));
        CompletableFuture<HttpReply> second = node.pending.take();
        String metrics = node.metrics();
        second.complete(TestHttpNode.reply(200, ""));

        assertThat(metrics).contains("tidemark_http_connections 8\n");
    }

    @Test
    void readsLeaveConnectionsToWrites() throws Exception {
        for (int i = 0; i < 5; i++)
            assertThat(node.connect().get("/records/read").status()).isEqualTo(200);

        assertThat(node.connect().get("/records/read").body()).contains("limit of 5 connections for reads");
        assertThat(node.connect().send(post("/records", 1)).read().status()).isEqualTo(200);
        assertThat(node.metrics()).contains("tidemark_http_refused_reads_total 1\n");
    }

    @Test
    void aWriteGetsTheMemoryOfAReplyToARead() throws Exception {
        AtomicInteger aborted = new AtomicInteger();
        RawHttpClient unread = read(32 << 20, aborted);
        assertThat(unread.readHead()).contains(" 200 ");

        assertThat(node.connect().send(post("/records", 100_000)).read().status()).isEqualTo(200);

        assertThat(aborted).hasValue(1);
        assertThat(unread.readRest().length()).isLessThan(32 << 20);
        assertThat(node.metrics()).contains("tidemark_http_aborted_reads_total 1\n");
    }

    @Test
    void aReadGetsTheMemoryOfAnotherOnlyOnceThatHasStalled() throws Exception {
        AtomicInteger aborted = new AtomicInteger();
        assertThat(read(32 << 20, aborted).readHead()).contains(" 200 ");
        assertThat(read(300_000, new AtomicInteger()).read().status()).isEqualTo(503);
        assertThat(aborted).hasValue(0);

        // The kernel may still take some of the first reply.
        do {
            node.clock.advanceMs(ReadReplies.STALLED_MS);
        } while (read(300_000, new AtomicInteger()).read().status() != 200);

        assertThat(aborted).hasValue(1);
    }

    private RawHttpClient read(int replyBytes, AtomicInteger discarded) throws Exception {
        RawHttpClient client = node.connect().send("GET /records/read/later HTTP/1.1\n\n");
        node.records.calls.take().reply()
                .complete(new HttpReply(200, Map.of(), ByteBuffer.allocate(replyBytes))
                        .whenDiscarded(discarded::incrementAndGet));
        return client;
    }

    @Test
    void recordsLeaveHalfOfTheMemoryToTheRegistry() throws Exception {
        int bytes = BUDGET_BYTES / 5;
        node.connect().send(post("/records/later", bytes));
        FakeRecords.OpenCall first = node.records.calls.take();

        assertThat(node.connect().send(post("/records", bytes)).read().status()).isEqualTo(503);
        assertThat(node.connect().send(post("/body", bytes)).read().status()).isEqualTo(200);
        first.reply().complete(TestHttpNode.reply(200, ""));
    }

    @Test
    void onlyAGenuineBodyIsServedAndAsTheUserOfItsSignature() throws Exception {
        assertThat(node.connect().send("POST /records/signed/later HTTP/1.1\nContent-Length: 1\n\ny").read()
                .status())
                .isEqualTo(401);
        assertThat(
                node.connect().send("POST /records/signed/later HTTP/1.1\nContent-Length: 1048577\n\n").read()
                        .status())
                .isEqualTo(413);
        assertThat(node.records.calls).isEmpty();

        node.connect().send(post("/records/signed/later", 1));

        FakeRecords.OpenCall open = node.records.calls.take();
        assertThat(open.call().caller().principal().getName()).isEqualTo("hook");
        open.reply().complete(TestHttpNode.reply(200, ""));
    }

    @Test
    void unfinishedBodiesThatClaimASignatureKeepOutNeitherUsersNorARealSender() throws Exception {
        int bytes = BUDGET_BYTES / 12;
        String request = post("/records/signed", bytes);
        RawHttpClient oldest = node.connect().send(request.substring(0, request.length() - 1));
        assertThat(node.connect().send(post("/records", bytes)).read().status()).isEqualTo(200);

        assertThat(node.connect().send(request).read().status()).isEqualTo(200);

        assertThat(oldest.read().status()).isEqualTo(503);
    }

    @Test
    void aBodyThatCannotBeReadIsRefusedInTheFormatOfRecords() throws Exception {
        for (String header : List.of("Content-Length: 9000000", "Content-Encoding: br"))
            assertThat(node.connect().send("POST /records HTTP/1.1\n" + header + "\n\n").read().body())
                    .startsWith("records refused");
    }

    @Test
    void onlyAListedOriginIsServedAndMayReadTheReply() throws Exception {
        String allowed = "Origin: " + FakeRecords.ALLOWED_ORIGIN;

        assertThat(node.connect().send("OPTIONS /records HTTP/1.1\n" + allowed + "\n\n").read().head())
                .contains(" 200 ", "Allow-Origin: " + FakeRecords.ALLOWED_ORIGIN, "Authorization",
                        "Last-Event-ID");
        assertThat(node.connect().get("/records", allowed).head()).contains(" 200 ", "Allow-Origin");
        assertThat(node.connect().get("/subjects", allowed).head()).contains(" 403 ")
                .doesNotContain("Allow-Origin");
        assertThat(node.connect().get("/records", "Origin: https://proxy.example").body())
                .contains("http.records.allowed.origins");
        assertThat(node.connect().get("/records", "Host: rebound.example", "Via: proxy").status())
                .isEqualTo(403);
    }

    @Test
    void onlyAListedOriginMaySendTheHeadersThatItAsksFor() throws Exception {
        String preflight = "OPTIONS /records HTTP/1.1\nOrigin: %s\nAccess-Control-Request-Headers: b3,traceparent\n\n";

        assertThat(node.connect().send(preflight.formatted(FakeRecords.ALLOWED_ORIGIN)).read().head())
                .contains("Allow-Headers: b3,traceparent");
        assertThat(node.connect().send(preflight.formatted("https://other.example")).read().head())
                .contains(" 403 ").doesNotContain("Allow-Headers");
    }

    @Test
    void aCallIsInterruptedWhenItsClientHasGone() throws Exception {
        RawHttpClient client = node.connect().send(LATER);
        FakeRecords.OpenCall open = node.records.calls.take();
        assertThat(open.call().interrupted()).isNotDone();

        client.close();

        open.call().interrupted().get();
        CompletableFuture<Void> discarded = new CompletableFuture<>();
        open.reply().complete(TestHttpNode.reply(200, "").whenDiscarded(() -> discarded.complete(null)));
        discarded.get();
    }

    @Test
    void aReplyWithoutMemoryIsReportedAsDiscarded() throws Exception {
        RawHttpClient unread = node.connect().send(LATER);
        AtomicInteger discarded = new AtomicInteger();
        node.records.calls.take().reply().complete(
                new HttpReply(200, Map.of(), ByteBuffer.allocate(32 << 20))
                        .whenDiscarded(discarded::incrementAndGet));
        assertThat(unread.readHead()).contains(" 200 ");
        RawHttpClient refused = node.connect().send(LATER);

        node.records.calls.take().reply().complete(
                new HttpReply(200, Map.of(), ByteBuffer.allocate(300_000))
                        .whenDiscarded(discarded::incrementAndGet));

        assertThat(refused.read().status()).isEqualTo(503);
        assertThat(discarded).hasValue(1);
    }

    @Test
    void aStreamComesInChunksAndLacksTheLastOneIfItFails() throws Exception {
        RawHttpClient client = node.connect().send(LATER);
        Queue<String> pieces = new ArrayDeque<>(List.of("", "more"));
        node.records.calls.take().reply()
                .complete(new HttpReply(200, Map.of(), StandardCharsets.UTF_8.encode("begin"),
                        () -> completedFuture(
                                Optional.ofNullable(pieces.poll()).map(StandardCharsets.UTF_8::encode))));
        RawHttpClient failing = node.connect().send(LATER);
        node.records.calls.take().reply()
                .complete(new HttpReply(200, Map.of(), StandardCharsets.UTF_8.encode("begin"),
                        () -> CompletableFuture.failedFuture(new IllegalStateException("of a test"))));

        assertThat(client.readHead()).containsIgnoringCase("Transfer-Encoding: chunked");
        assertThat(client.readRest()).isEqualTo("5\nbegin\n4\nmore\n0\n\n");
        assertThat(failing.readRest()).endsWith("5\nbegin\n");
    }

    @Test
    void aStreamForHttp10HasNoLengthAndEndsWithItsConnection() throws Exception {
        Queue<String> pieces = new ArrayDeque<>(List.of("x".repeat(50_000), "end\r\n\r\n"));
        RawHttpClient client = node.connect().send(LATER.replace("1.1", "1.0"));

        node.records.calls.take().reply()
                .complete(new HttpReply(200, Map.of(), StandardCharsets.UTF_8.encode("begin"),
                        () -> completedFuture(
                                Optional.ofNullable(pieces.poll()).map(StandardCharsets.UTF_8::encode))));

        assertThat(client.readHead()).contains("Connection: close").doesNotContain("Content-Length");
        assertThat(client.readHead()).isEqualTo("begin" + "x".repeat(50_000) + "end\r\n\r\n");
        assertThat(client.isClosedByServer()).isTrue();
    }
}
