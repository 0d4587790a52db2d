package io.tidemark.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are served part by part, on real sockets. After each test, all connections and bytes must be released. */
@Timeout(60)
class StreamedRequestTest {
    private static final String HEAD = "POST /records/parts/later HTTP/1.1\nTransfer-Encoding: chunked\n\n";
    private static final String END = "0\n\n";

    private TestHttpNode node;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        node = new TestHttpNode(directory, new HttpLimits(8, 1 << 20, 2_000), "PLAINTEXT", "");
    }

    @AfterEach
    @Timeout(30)
    void stop() throws Exception {
        node.close();
    }

    private static String chunk(String text) {
        return Integer.toHexString(text.length()) + "\n" + text + "\n";
    }

    private void answer(String part, int status, String answer) throws InterruptedException {
        FakeRecords.OpenCall open = node.records.calls.take();
        assertThat(new String(open.call().body(), StandardCharsets.UTF_8)).isEqualTo(part);
        open.reply().complete(TestHttpNode.reply(status, answer));
    }

    @Test
    void aPartIsAnsweredWhileTheRequestIsOpen() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;b"));
        answer("a;", 200, "A");
        assertThat(client.readHead()).contains(" 200 ", "chunked");

        client.send(chunk("c;") + END);
        answer("bc;", 200, "B");

        assertThat(client.readRest()).isEqualTo(chunk("A") + chunk("B") + END);
    }

    @Test
    void aBodyThatEndsAtOnceIsOneCallWithItsStatus() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;") + chunk("b;") + END);
        answer("a;b;", 422, "no");

        assertThat(client.read().status()).isEqualTo(422);
    }

    @Test
    void theReplyLacksItsLastChunkIfAPartHasFailed() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;"));
        answer("a;", 422, "no");
        assertThat(client.readHead()).contains(" 200 ");

        client.send(chunk("b;") + END);
        answer("b;", 200, "B");

        assertThat(client.readRest()).isEqualTo(chunk("no") + chunk("B"));
    }

    @Test
    void aFatalErrorOfTheFirstPartIsTheStatus() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;b;"));
        answer("a;", 404, "no");

        assertThat(client.readHead()).contains(" 404 ");
        assertThat(client.readRest()).isEqualTo(chunk("no") + END);
        assertThat(node.records.calls).isEmpty();
        client.close();
    }

    @Test
    void aSilentClientIsToldWhyItsRequestEnds() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;"));
        answer("a;", 200, "A");

        assertThat(client.readRest()).contains("did not arrive within").doesNotEndWith(END);
        client.close();
    }

    @Test
    void theCompletePartsOfAClientThatHasGoneAreServed() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;b;c"));
        FakeRecords.OpenCall first = node.records.calls.take();
        client.close();
        first.call().interrupted().get();

        first.reply().complete(TestHttpNode.reply(200, "A"));

        answer("b;", 200, "B");
    }

    @Test
    void aPartThatOutgrowsTheMemoryEndsItsRequest() throws Exception {
        RawHttpClient client = node.connect().send(HEAD + chunk("a;"));
        answer("a;", 200, "A");

        client.send(chunk("x".repeat(1 << 20)));

        assertThat(client.readRest()).contains("Too many large requests").doesNotEndWith(END);
        client.close();
    }
}
