package io.tidemark.broker.node;

import static io.tidemark.broker.node.RecordsNode.JSON;
import static io.tidemark.broker.node.RecordsNode.ROOT;
import static io.tidemark.broker.node.RecordsNode.V2_JSON;
import static io.tidemark.broker.node.RecordsNode.V2_TEXT;
import static io.tidemark.broker.node.RecordsNode.texts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.node.RecordsNode.Answer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes and reads over HTTP on a real node, with Java's clients on the other side. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordsOverHttpTest {
    private static final String AVRO = "application/vnd.kafka.avro.v2+json";
    private static final String ORDER = """
            "{\\"type\\":\\"record\\",\\"name\\":\\"Order\\",\\"fields\\":[{\\"name\\":\\"id\\",\\"type\\":\\"long\\"}]}"
            """;

    private RecordsNode node;

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        node = new RecordsNode(root);
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        node.stop();
    }

    @Test
    void aNativeConsumerGetsExactlyWhatWasSent() throws Exception {
        node.createTopic("exact", 1, Map.of());
        node.post(ROOT, "/topics/exact", V2_JSON, """
                {"records": [{"key": "k", "value": {"n": 12345678901234567890.1230, "e": 1E+2}},
                             {"key": 7, "value": null, "headers": [{"key": "h", "value": "AAE="}]}]}""").ok();
        Answer v3 = node.post(ROOT, v3("exact"), JSON, """
                {"key": {"data": "\\u00e4\\n", "type": "STRING"}, "timestamp": "2020-01-02T03:04:05.006Z"}
                {"value": {"type": "BINARY", "data": "b2s="}}""");

        assertThat(v3.text().lines()).hasSize(2).allMatch(each -> each.startsWith("{\"error_code\":200,"));
        List<ConsumerRecord<String, String>> stored = consume("exact", 4);
        assertThat(stored).extracting(each -> each.key() + "=" + each.value()).containsExactly(
                "\"k\"={\"n\": 12345678901234567890.1230, \"e\": 1E+2}", "7=null", "ä\n=null", "null=ok");
        assertThat(stored.get(1).value()).isNull();
        assertThat(stored.get(1).headers().lastHeader("h").value()).containsExactly(0, 1);
        assertThat(stored.get(2).timestamp()).isEqualTo(1_577_934_245_006L);
        assertThat(node.get(ROOT, "/topics/exact/partitions/0/records?format=json").text()).contains(
                "\"data\":{\"n\": 12345678901234567890.1230, \"e\": 1E+2}",
                "\"value\":null,\"headers\":[{\"name\":\"h\",\"value\":\"AAE=\"}]",
                "{\"type\":\"BINARY\",\"data\":\"b2s=\",\"error\":\"It is not JSON.\"}");
    }

    @Test
    void aKeyGetsThePartitionOfJavasProducer() throws Exception {
        node.createTopic("keyed", 7, Map.of());
        try (Producer<String, String> producer = producer(node.clientSettings())) {
            for (String key : List.of("a", "order-17", "ü", ""))
                assertThat(
                        node.post(ROOT, "/topics/keyed", V2_TEXT, "{\"records\":[{\"key\":\"" + key + "\"}]}")
                                .ok()
                                .at("/offsets/0/partition").asInt())
                        .isEqualTo(producer.send(new ProducerRecord<>("keyed", key, "")).get().partition());
        }
    }

    @Test
    void aRefusedRecordFailsTheCallWithTheBrokersMessageAndOtherPartitionsAreWritten() throws Exception {
        node.createTopic("compacted", 2, Map.of("cleanup.policy", "compact"));

        Answer answer = node.post(ROOT, "/topics/compacted", V2_TEXT,
                """
                        {"records": [{"partition": 0, "key": "a"}, {"partition": 1, "key": "b"}, {"partition": 1}]}""");

        answer.assertFails(422, "2 of 3 records failed");
        assertThat(answer.json().at("/offsets/0/offset").isInt()).isTrue();
        assertThat(answer.json().at("/offsets/1/error").asText()).startsWith("Another record");
        assertThat(answer.json().at("/offsets/2/error").asText()).contains("key").doesNotContain("Another");
    }

    @Test
    void aRequestLargerThanABatchIsSplitAndEndsAtARecordThatIsTooLarge() throws Exception {
        node.createTopic("small", 1, Map.of("max.message.bytes", "2000"));
        String fits = "{\"value\":\"" + "x".repeat(900) + "\"},";

        Answer answer = node.post(ROOT, "/topics/small", V2_TEXT,
                "{\"records\":[" + fits.repeat(20) + "{\"value\":\"" + "x".repeat(3_000) + "\"}," + fits
                        + "{}]}");

        answer.assertFails(413, "3 of 23 records failed");
        assertThat(node.get(ROOT, "/topics/small/partitions/0/offsets").ok().path("end_offset").asInt())
                .isEqualTo(20);
    }

    @Test
    void mistakesGetTheirErrorsAndWriteNothing() throws Exception {
        node.createTopic("empty", 1, Map.of());
        String one = "{\"records\":[{}]}";

        node.post(ROOT, "/topics/missing", V2_JSON, one).assertFails(404, "40401");
        node.post(ROOT, "/topics/empty", V2_JSON, "{\"records\":[{},{\"partition\":1}]}").assertFails(404,
                "40402");
        node.post(ROOT, "/topics/empty", "text/plain", one).assertFails(415, "FORMAT");
        node.post(ROOT, "/topics/__consumer_offsets/x", V2_JSON, one).assertFails(404, "openapi.json");
        node.post(ROOT, "/consumers/g", JSON, "{}").assertFails(501, "/queues/GROUP/receive");
        node.get(ROOT, "/queues/g/receive").assertFails(405, "POST");
        node.get(ROOT, "/topics/empty/partitions/0/records?offset=1").assertFails(416, "earliest");
        node.get("nobody", "/topics").assertFails(401, "error_code");
        assertThat(node.get(ROOT, "/topics/empty/partitions/0/offsets").ok().path("end_offset").asInt())
                .isZero();
    }

    @Test
    void schemasAreRegisteredAndDecodedAndTheBrokerValidates() throws Exception {
        node.createTopic("orders", 1, Map.of("confluent.value.schema.validation", "true"));

        int id = node.post(ROOT, "/topics/orders", AVRO,
                "{\"records\":[{\"value\":{\"id\":9007199254740993}}],\"value_schema\":" + ORDER + "}").ok()
                .path("value_schema_id").asInt();
        assertThat(node.post(ROOT, v3("orders"), JSON, "{\"value\":{\"data\":{\"id\":2}}}").ok()
                .at("/value/schema_id")
                .asInt()).isEqualTo(id);
        node.post(ROOT, "/topics/orders", AVRO,
                "{\"value_schema_id\":" + id + ",\"records\":[{\"value\":{}}]}")
                .assertFails(422, "42203");
        node.post(ROOT, "/topics/orders", "application/vnd.kafka.protobuf.v2+json",
                "{\"value_schema_id\":" + id + ",\"records\":[{\"value\":{\"id\":3}}]}")
                .assertFails(422, "has the type AVRO, not PROTOBUF");
        node.post(ROOT, v3("orders"), JSON, "{\"value\":{\"type\":\"JSONSCHEMA\",\"data\":{\"id\":3}}}")
                .assertFails(422, "has the type AVRO, not JSON");
        node.post(ROOT, "/topics/orders", V2_JSON, "{\"records\":[{\"value\":{}}]}").assertFails(422,
                "INVALID_RECORD");

        assertThat(
                node.get(ROOT, "/topics/orders/partitions/0/records?format=schema").ok().findValues("data"))
                .hasToString("[{\"id\":9007199254740993}, {\"id\":2}]");
    }

    @Test
    void aUserHasOnlyItsOwnRights() throws Exception {
        node.createTopic("secret", 1, Map.of());
        node.createTopic("inbox", 1, Map.of());
        node.admin.createAcls(List.of(RecordsNode.acl("ann", AclOperation.WRITE, ResourceType.TOPIC, "inbox"),
                RecordsNode.acl("bob", AclOperation.READ, ResourceType.TOPIC, "inbox"))).all().get();
        String one = "{\"records\":[{}]}";

        node.post("ann", "/topics/inbox", V2_JSON, one).ok();
        node.post("bob", "/topics/inbox", V2_JSON, one).assertFails(403, "40301");
        node.post("ann", "/topics/secret", V2_JSON, one).assertFails(403, "40301");
        node.post("ann", "/topics/unknown", V2_JSON, one).assertFails(403, "40301");
        node.post("bob", "/topics/inbox", AVRO,
                "{\"records\":[{\"value\":{\"id\":1}}],\"value_schema\":" + ORDER + "}")
                .assertFails(403, "registry");
        node.get("ann", "/topics/inbox/partitions/0/records").assertFails(403, "40301");
        assertThat(node.get("bob", "/topics/inbox/partitions/0/records").ok().path("records")).hasSize(1);
        assertThat(node.get("ann", "/topics").ok()).hasToString("[\"inbox\"]");
    }

    @Test
    void aUserAboveItsQuotaIsRefusedOnEveryConnectionAndOthersAreNot() throws Exception {
        node.createTopic("metered", 1, Map.of());
        node.admin
                .alterClientQuotas(
                        List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of("user", "slow")),
                                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_000.0)))))
                .all().get();
        String large = "{\"records\":[{\"value\":\"" + "x".repeat(500_000) + "\"}]}";

        node.post("slow", "/topics/metered", V2_TEXT, large).ok();
        Answer refused = node.post("slow", "/topics/metered", V2_TEXT, large);

        refused.assertFails(429, "quota");
        assertThat(refused.headers().firstValueAsLong("Retry-After").orElseThrow()).isGreaterThan(1);
        assertThat(node.post(ROOT, "/topics/metered", V2_TEXT, large).ok().at("/offsets/0/offset").asInt())
                .isOne();
    }

    @Test
    void pagesSkipAbortedRecordsAndNoRecordBlocksThem() throws Exception {
        node.createTopic("paged", 1, Map.of());
        Map<String, Object> settings = node.clientSettings();
        settings.putAll(
                Map.of("transactional.id", "t", "compression.type", "gzip", "max.request.size", 8 << 20));
        try (Producer<String, String> producer = producer(settings)) {
            producer.initTransactions();
            for (String value : List.of("first", "aborted", "x".repeat(5 << 20), "last")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("paged", value)).get();
                if (value.equals("aborted"))
                    producer.abortTransaction();
                else
                    producer.commitTransaction();
            }
        }
        List<String> read = new ArrayList<>();
        for (long offset = 0; read.size() < 3;) {
            JsonNode page = node.get(ROOT, "/topics/paged/partitions/0/records?max_bytes=1&offset=" + offset)
                    .ok();
            page.path("records").forEach(
                    each -> read.add(each.has("error") ? "omitted" : each.at("/value/data").asText()));
            offset = page.path("next_offset").asLong();
        }

        assertThat(read).containsExactly("first", "omitted", "last");
        assertThat(texts(node
                .get(ROOT,
                        "/topics/paged/partitions/0/records?isolation_level=read_uncommitted&max_records=2")
                .ok())).containsExactly("first", "aborted");
    }

    @Test
    void aWrongMethodIsToldTheAllowedOnes() throws Exception {
        assertThat(node.get(ROOT, "/queues/g/receive").headers().firstValue("Allow")).hasValue("POST");
        assertThat(node.post(ROOT, "/brokers", JSON, "{}").headers().firstValue("Allow"))
                .hasValue("GET, HEAD");
        assertThat(node.post(ROOT, "/contexts/a/config", JSON, "{}").headers().firstValue("Allow"))
                .hasValue("DELETE, GET, HEAD, PUT");
    }

    @Test
    void aStreamTellsItsPositionFollowsTheLogAndResumes() throws Exception {
        node.createTopic("events", 1, Map.of());
        node.write("events", 0, "old");
        CompletableFuture<Answer> poll = node
                .send(node.request(ROOT, "/topics/events/partitions/0/records?offset=1&timeout=30000"));

        try (BufferedReader stream = stream("")) {
            assertThat(event(stream)).contains("event: position\nid: 1\n");
            node.write("events", 0, "a", "b\\nc");
            assertThat(event(stream)).startsWith("id: 2\ndata: {").contains("\"a\"");
        }
        try (BufferedReader stream = stream("2")) {
            assertThat(event(stream)).contains("id: 3\n", "\"b\\nc\"");
        }
        assertThat(texts(poll.get().ok())).containsExactly("a", "b\nc");
    }

    @Test
    void theParameterOfAPolyfillReplacesTheOffsetAndTheHeaderReplacesBoth() throws Exception {
        node.createTopic("polyfill", 1, Map.of());
        node.write("polyfill", 0, "a", "b", "c");
        String url = "/topics/polyfill/partitions/0/records?offset=0&lastEventId=1";

        try (BufferedReader byParameter = stream(url, ""); BufferedReader byHeader = stream(url, "2")) {
            assertThat(event(byParameter)).contains("\"b\"");
            assertThat(event(byHeader)).contains("\"c\"");
        }
    }

    @Test
    void theStreamOfATopicResumesEachPartitionAndBeginsAnAddedOneAtItsStart() throws Exception {
        node.createTopic("whole", 8, Map.of());
        node.write("whole", 3, "old");
        String url = "/topics/whole/records?offset=latest";
        String id;
        try (BufferedReader stream = stream(url, "")) {
            assertThat(event(stream)).contains("event: position", "\"2\":0,\"3\":1,");
            node.write("whole", 7, "a", "b");
            id = event(stream).lines().findFirst().orElseThrow().substring("id: ".length());
        }
        node.admin.createPartitions(Map.of("whole", NewPartitions.increaseTo(9))).all().get();
        try (Producer<String, String> producer = producer(node.clientSettings())) {
            producer.send(new ProducerRecord<>("whole", 8, null, "added")).get();
        }
        node.write("whole", 3, "new");

        try (BufferedReader stream = stream(url, id)) {
            assertThat(stream.lines().filter(each -> each.startsWith("data: {\"topic\"")).limit(3)
                    .map(each -> each.replaceFirst(".*\"data\":\"(\\w+)\".*", "$1")))
                    .containsExactlyInAnyOrder("b", "new", "added");
        }
    }

    private BufferedReader stream(String lastEventId) throws Exception {
        return stream("/topics/events/partitions/0/records?offset=latest", lastEventId);
    }

    private BufferedReader stream(String url, String lastEventId) throws Exception {
        return new BufferedReader(new InputStreamReader(node.http.send(
                node.request(ROOT, url)
                        .headers("Accept", "text/event-stream", "Last-Event-ID", lastEventId).build(),
                HttpResponse.BodyHandlers.ofInputStream()).body(), UTF_8));
    }

    private static String event(BufferedReader stream) {
        return stream.lines().takeWhile(each -> !each.isEmpty()).collect(Collectors.joining("\n"));
    }

    private String v3(String topic) throws IOException {
        return "/kafka/v3/clusters/" + node.get(ROOT, "/v3/clusters").ok().at("/data/0/cluster_id").asText()
                + "/topics/" + topic + "/records";
    }

    private static Producer<String, String> producer(Map<String, Object> settings) {
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private List<ConsumerRecord<String, String>> consume(String topic, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        Map<String, Object> settings = node.clientSettings();
        settings.putAll(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 10));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            while (records.size() < count)
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
        }
        return records;
    }
}
