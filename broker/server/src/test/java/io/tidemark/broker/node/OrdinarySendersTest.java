package io.tidemark.broker.node;

import static io.tidemark.broker.node.RecordsNode.JSON;
import static io.tidemark.broker.node.RecordsNode.ROOT;
import static io.tidemark.broker.node.RecordsNode.V2_JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.node.RecordsNode.Answer;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Webhooks, log shippers and the clients of other proxies, on a real node. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdinarySendersTest {
    private static final String SECRET = "the secret of ann's webhook";
    private static final String OTHER_SECRET = "the secret of bob's webhook";

    private RecordsNode node;

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        node = new RecordsNode(root, """
                http.webhooks=name=code signature=github topic=pushes user=ann key_field=/repo/id \
                headers=X-GitHub-Event; name=denied signature=github topic=pushes user=bob
                http.webhook.secrets=code=%s,denied=%s
                """.formatted(SECRET, OTHER_SECRET));
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        node.stop();
    }

    private Answer post(HttpRequest.Builder request, byte[] body) {
        return node.send(request.POST(HttpRequest.BodyPublishers.ofByteArray(body))).join();
    }

    private JsonNode stored(String topic) throws IOException {
        return node.get(ROOT, "/topics/" + topic + "/partitions/0/records?timeout=0").ok().path("records");
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    private HttpRequest.Builder signed(String path, String secret, byte[] body) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(UTF_8), "HmacSHA256"));
        return HttpRequest.newBuilder(node.url(path)).header("X-Hub-Signature-256",
                "sha256=" + HexFormat.of().formatHex(mac.doFinal(body)));
    }

    @Test
    void aWebhookStoresAnyBodyWithOnlyTheChosenHeaders() throws Exception {
        node.createTopic("raw", 1, Map.of());
        String path = "/topics/raw/webhook";

        post(node.request(ROOT, path + "?key_header=X-Id&headers=X-Kind,X-Absent").header("X-Id", "17")
                .header("X-Kind", "a").header("Cookie", "c=1"), new byte[] {-1, 0}).ok();
        post(node.request(ROOT, path), new byte[0]).ok();

        JsonNode records = stored("raw");
        assertThat(records.at("/0/key/data").asText()).isEqualTo("17");
        assertThat(records.at("/0/value/data").asText()).isEqualTo("/wA=");
        assertThat(records.at("/0/headers")).hasToString("[{\"name\":\"x-kind\",\"value\":\"YQ==\"}]");
        assertThat(records.at("/1/value/data").textValue()).as("no tombstone").isEmpty();
        assertThat(records.at("/1/headers")).isEmpty();
        node.post(ROOT, path + "?headers=Authorization", JSON, "{}").assertFails(400, "credentials");
        node.post(ROOT, path + "?key=id", JSON, "{}").assertFails(400, "key_field");
        node.post("ann", path, JSON, "{}").assertFails(403, "40301");
    }

    @Test
    void theKeyOfAWebhookMayBeAField() throws Exception {
        node.createTopic("fields", 1, Map.of());
        String path = "/topics/fields/webhook?key_field=";
        String body = " {\"id\": 0, \"a/b\": [{\"id\": 12345678901234567890}, {\"id\": \"\\u00e4\"}], \"s\": \"x\", \"n\": null}\n";

        for (String each : List.of("/a~1b/0/id", "/a~1b/1/id", "/s&key_format=json", "/n&key_optional=true"))
            node.post(ROOT, path + each, JSON, body).ok();
        node.post(ROOT, path + "/s/id", JSON, body).assertFails(422, "key_optional");
        node.post(ROOT, path + "/id", JSON, "payload=1").assertFails(400, "not valid JSON");

        assertThat(stored("fields")).allMatch(each -> each.at("/value/data").asText().equals(body))
                .extracting(each -> each.at("/key/data").textValue())
                .containsExactly("12345678901234567890", "ä", "\"x\"", null);
    }

    @Test
    void aSignatureReplacesTheLoginForOneTopicAndOneUser() throws Exception {
        node.createTopic("pushes", 1, Map.of());
        node.admin
                .createAcls(List.of(RecordsNode.acl("ann", AclOperation.WRITE, ResourceType.TOPIC, "pushes")))
                .all().get();
        byte[] body = "{\"repo\": {\"id\": 7}}".getBytes(UTF_8);

        post(signed("/webhooks/code", OTHER_SECRET, body), body).assertFails(401, "does not match");
        post(node.request(ROOT, "/webhooks/code"), body).assertFails(401, "X-Hub-Signature-256");
        post(signed("/webhooks/denied", OTHER_SECRET, body), body).assertFails(403, "40301");
        post(signed("/webhooks/code?key_field=/repo", SECRET, body), body).assertFails(400, "no parameters");
        post(signed("/webhooks/code", SECRET, body).header("Content-Encoding", "gzip"), body).assertFails(415,
                "Content-Encoding");
        post(signed("/webhooks/code/x", SECRET, body), body).assertFails(404, "no such webhook");
        post(signed("/topics/pushes/webhook", SECRET, body), body).assertFails(401, "login");
        post(signed("/webhooks/code", SECRET, body).header("X-GitHub-Event", "push"), body).ok();

        assertThat(stored("pushes")).singleElement().satisfies(record -> {
            assertThat(record.at("/key/data").asText()).isEqualTo("7");
            assertThat(record.at("/value/data").asText()).isEqualTo(new String(body, UTF_8));
            assertThat(record.path("headers").findValuesAsText("name"))
                    .containsExactly("unsigned.x-github-event");
        });
        assertThat(node.get("ann", "/topics/pushes").ok().has("configs")).as("without the right").isFalse();
    }

    @Test
    void noClientSeesTheSecretsOrDefinesAWebhook() throws Exception {
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "1");

        assertThat(node.admin.describeConfigs(List.of(broker)).all().get().values().iterator().next()
                .get("http.webhook.secrets"))
                .matches(each -> each.isSensitive() && each.value() == null);
        assertThatThrownBy(() -> node.admin.incrementalAlterConfigs(Map.of(broker,
                List.of(new AlterConfigOp(new ConfigEntry("http.webhooks", ""), AlterConfigOp.OpType.SET))))
                .all()
                .get()).hasMessageContaining("http.webhooks");
    }

    @Test
    void aWrongWebhookStopsTheStart(@TempDir Path root) {
        assertThatThrownBy(
                () -> new RecordsNode(root, "http.webhooks=name=a signature=github topic=t user=u"))
                .hasMessageContaining("one or two secrets");
    }

    @Test
    void plainJsonAndGzipAreAcceptedWithinTheLimitOnTheDecompressedSize() throws Exception {
        node.createTopic("packed", 1, Map.of());
        HttpRequest.Builder request = node.request(ROOT, "/topics/packed").header("Content-Type", JSON)
                .header("Content-Encoding", "GZIP");
        String body = "{\"records\":[{\"value\":{\"a\": 1},\"partition\":\"0\"}]}";
        byte[] packed = gzip(body);

        post(request, Arrays.copyOf(packed, packed.length - 1)).assertFails(400, "damaged");
        post(request, gzip(body + " ".repeat(8 << 20))).assertFails(413, "decompressed");
        post(request, packed).ok();

        assertThat(stored("packed").findValuesAsText("data")).containsExactly("{\"a\": 1}");
        assertThat(node.get(ROOT, "/topics/packed").ok().at("/configs/cleanup.policy").asText())
                .isEqualTo("delete");
    }

    @Test
    void aFullChunkOfFluentBitIsWrittenEvenWithTheShortestLines() throws Exception {
        node.createTopic("logs", 1, Map.of());
        int lines = 2_048_000 / 20;
        String line = "{\"value\":{\"@timestamp\":\"2027-01-05T12:00:00.000000000Z\",\"log\":\"x\"}}";

        assertThat(node
                .post(ROOT, "/topics/logs", V2_JSON,
                        "{\"records\":[" + (line + ",").repeat(lines - 1) + line + "]}")
                .ok().at("/offsets/" + (lines - 1) + "/offset").asInt()).isEqualTo(lines - 1);
    }

    @Test
    void aStreamOfV3StoresAndAnswersEachRecordWhileItIsOpen() throws Exception {
        node.createTopic("meters", 1, Map.of());
        String cluster = node.get(ROOT, "/v3/clusters").ok().at("/data/0/metadata/self").asText();
        assertThat(node.get(ROOT, cluster).ok().path("kind").asText()).isEqualTo("KafkaCluster");
        String valid = "{\"value\":{\"type\":\"JSON\",\"data\":1}}";
        try (Socket socket = new Socket("127.0.0.1", node.url("/").getPort())) {
            BufferedReader reply = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            socket.getOutputStream().write(("POST " + cluster + "/topics/meters/records HTTP/1.1\r\n"
                    + "Authorization: Basic cm9vdDpyb290\r\nContent-Type: application/json\r\n"
                    + "Transfer-Encoding: chunked\r\n\r\n").getBytes(UTF_8));

            assertThat(exchange(socket, reply, valid, 1).getFirst()).contains("\"offset\":0");
            assertThat(exchange(socket, reply, valid + "{\"partition_id\":9}" + valid, 3)).satisfiesExactly(
                    first -> assertThat(first).contains("\"offset\":1"),
                    second -> assertThat(second).contains("40402"),
                    third -> assertThat(third).contains("\"offset\":2"));
            assertThat(stored("meters")).hasSize(3);
        }
    }

    /** Sends a chunk, and returns the next results. */
    private static List<String> exchange(Socket socket, BufferedReader reply, String chunk, int results)
            throws IOException {
        socket.getOutputStream().write("%x\r\n%s\r\n".formatted(chunk.length(), chunk).getBytes(UTF_8));
        return reply.lines().filter(each -> each.startsWith("{")).limit(results).toList();
    }
}
