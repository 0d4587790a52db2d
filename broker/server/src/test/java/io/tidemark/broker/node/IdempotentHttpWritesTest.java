package io.tidemark.broker.node;

import static io.tidemark.broker.node.RecordsNode.JSON;
import static io.tidemark.broker.node.RecordsNode.ROOT;
import static io.tidemark.broker.node.RecordsNode.V2_TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.node.RecordsNode.Answer;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where writes over HTTP go on a real node, and which of them it takes for repeats. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class IdempotentHttpWritesTest {
    private static final String ONE = "{\"records\":[{\"value\":\"a\"}]}";

    private RecordsNode node;

    @BeforeAll
    void startNode(@TempDir Path root) throws Exception {
        node = new RecordsNode(root);
    }

    @AfterAll
    void stopNode() throws InterruptedException {
        node.stop();
    }

    private CompletableFuture<Answer> start(String user, String path, String key, String body) {
        return node.send(node.request(user, path)
                .headers("Content-Type", path.startsWith("/v3") ? JSON : V2_TEXT, "Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private Answer write(String user, String topic, String key, String body) {
        return start(user, "/topics/" + topic, key, body).join();
    }

    private int endOf(String topic, int partition) throws IOException {
        return node.get(ROOT, "/topics/" + topic + "/partitions/" + partition + "/offsets").ok()
                .path("end_offset").asInt();
    }

    @Test
    void concurrentRepeatsAreStoredOnceAndGetTheSameReply() throws Exception {
        node.createTopic("once", 3, Map.of());

        List<CompletableFuture<Answer>> calls = Stream.generate(() -> start(ROOT, "/topics/once", "k", ONE))
                .limit(20).toList();

        JsonNode first = calls.getFirst().get().ok();
        for (CompletableFuture<Answer> each : calls)
            assertThat(each.get().ok()).isEqualTo(first);
        assertThat(endOf("once", 0) + endOf("once", 1) + endOf("once", 2)).isOne();
        TopicPartition partition = new TopicPartition("once", first.at("/offsets/0/partition").asInt());
        assertThat(node.admin.describeProducers(List.of(partition)).partitionResult(partition).get()
                .activeProducers()).isEmpty();
    }

    @Test
    void anotherUserKeyOrContentIsAnotherWrite() throws Exception {
        node.createTopic("shared", 1, Map.of());
        node.admin
                .createAcls(List.of(RecordsNode.acl("ann", AclOperation.WRITE, ResourceType.TOPIC, "shared"),
                        RecordsNode.acl("bob", AclOperation.READ, ResourceType.TOPIC, "shared")))
                .all().get();
        List<String> records = List.of("{\"value\":\"b\"}", "{\"key\":\"a\"}", "{\"value\":\"\"}", "{}",
                "{\"key\":\"\",\"value\":\"a\"}", "{\"value\":\"a\",\"headers\":[{\"name\":\"h\"}]}",
                "{\"value\":\"a\",\"headers\":[{\"name\":\"h\",\"value\":\"\"}]}",
                "{\"value\":\"a\"},{\"value\":\"a\"}");

        write(ROOT, "shared", "k", ONE).ok();
        write(ROOT, "shared", "other", ONE).ok();
        write("ann", "shared", "k", ONE).ok();
        write("bob", "shared", "k", ONE).assertFails(403, "40301");
        for (String each : records)
            write(ROOT, "shared", "k", "{\"records\":[" + each + "]}").ok();

        assertThat(endOf("shared", 0)).isEqualTo(3 + records.size() + 1);
    }

    @Test
    void aRepeatOfManyBatchesGetsAllOffsetsOrAConflictIfItIsSplitDifferently() throws Exception {
        node.createTopic("split", 1, Map.of("max.message.bytes", "2000"));
        String body = "{\"records\":[" + ("{\"value\":\"" + "x".repeat(900) + "\"},").repeat(40) + "{}]}";

        JsonNode first = write(ROOT, "split", "k", body).ok();
        assertThat(write(ROOT, "split", "k", body).ok()).isEqualTo(first);
        node.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "split"),
                List.of(new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000000"),
                        AlterConfigOp.OpType.SET))))
                .all().get();
        Answer later = write(ROOT, "split", "k", body);
        while (later.status() == 200 && later.json().equals(first))
            later = write(ROOT, "split", "k", body);

        later.assertFails(409, "An earlier request");
        assertThat(endOf("split", 0)).isEqualTo(41);
    }

    @Test
    void aRepeatOfV3GetsTheStoredTimestamps() throws Exception {
        node.createTopic("timed", 1, Map.of());
        String path = "/v3/clusters/" + node.get(ROOT, "/v3/clusters").ok().at("/data/0/cluster_id").asText()
                + "/topics/timed/records";

        for (String body : List.of("{}",
                "{\"timestamp\":\"2020-01-01T00:00:00Z\"}{\"timestamp\":\"2021-01-01T00:00:00Z\"}"))
            assertThat(start(ROOT, path, "k", body).join().text()).contains("\"error_code\":200")
                    .isEqualTo(start(ROOT, path, "k", body).join().text());
        assertThat(endOf("timed", 0)).isEqualTo(3);
    }

    @Test
    void aNewTopicOfTheSameNameStoresTheRepeat() throws Exception {
        node.createTopic("again", 1, Map.of());
        write(ROOT, "again", "k", ONE).ok();
        node.admin.deleteTopics(List.of("again")).all().get();
        node.createTopic("again", 1, Map.of());

        write(ROOT, "again", "k", ONE).ok();

        assertThat(endOf("again", 0)).isOne();
    }

    @Test
    void recordsWithoutAKeyReachAllPartitionsOfTopicsThatAreWrittenInTurn() throws Exception {
        Map<String, Set<Integer>> used = Map.of("clicks", new HashSet<>(), "audit", new HashSet<>());
        for (String topic : used.keySet())
            node.createTopic(topic, 4, Map.of());

        for (int i = 0; i < 4; i++) {
            for (Map.Entry<String, Set<Integer>> each : used.entrySet())
                each.getValue().add(node.post(ROOT, "/topics/" + each.getKey(), V2_TEXT, ONE).ok()
                        .at("/offsets/0/partition").asInt());
        }

        assertThat(used.values()).allMatch(each -> each.size() == 4);
    }
}
