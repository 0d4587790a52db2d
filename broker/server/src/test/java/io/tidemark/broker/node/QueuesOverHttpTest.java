package io.tidemark.broker.node;

import static io.tidemark.broker.node.RecordsNode.JSON;
import static io.tidemark.broker.node.RecordsNode.ROOT;
import static io.tidemark.broker.node.RecordsNode.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.node.RecordsNode.Answer;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.ShareGroupDiagnosis;
import io.tidemark.common.admin.health.Subject;
import io.tidemark.common.admin.health.read.Explainer;
import io.tidemark.common.admin.health.read.ShareGroupReader;
import io.tidemark.common.admin.redrive.BoundedRedrive;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.system.SystemClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receives and settles over HTTP on a real node. Each test has a group with the name of its topic. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QueuesOverHttpTest {
    private static final int PATIENT_MS = 30_000;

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
    void eachVerbHasItsEffectOnceAndEachReceiptItsOwnResult() throws Exception {
        createQueue("verbs", 1, 30_000);
        node.write("verbs", 0, "accepted", "released", "rejected", "renewed", "later");

        JsonNode first = receive(ROOT, "verbs", 4, 0).get().ok();
        assertThat(texts(first)).as("a group's first call, which does not wait").hasSize(4);
        List<String> receipts = first.findValuesAsText("receipt");
        settle(ROOT, "verbs", "accept", receipts.get(0), receipts.get(0)).ok();
        settle(ROOT, "verbs", "release", receipts.get(1)).ok();
        settle(ROOT, "verbs", "reject", receipts.get(2)).ok();
        assertThat(settle(ROOT, "verbs", "renew", receipts.get(3)).ok().path("lock_ms").asInt())
                .isEqualTo(30_000);

        JsonNode second = receive(ROOT, "verbs", 10, PATIENT_MS).get().ok();
        assertThat(texts(second)).containsExactly("released", "later");
        assertThat(second.findValuesAsText("delivery_count")).containsExactly("2", "1");
        Answer again = settle(ROOT, "verbs", "accept", receipts.toArray(String[]::new));
        again.assertFails(409, "3 of 4 receipts failed");
        assertThat(again.json().path("results")).hasToString("[40901,40901,40901,200]");
        String[] last = second.findValuesAsText("receipt").toArray(String[]::new);
        settle(ROOT, "verbs", "accept", last[1]).ok();
        assertThat(settle(ROOT, "verbs", "reject", last).json().path("results")).hasToString("[200,40901]");
        settle(ROOT, "verbs", "renew", last[0]).assertFails(409, "40901");
    }

    @Test
    void byDefaultWaitingRecordsComeButNoAbortedOneAndARetryWaits() throws Exception {
        node.createTopic("plain", 1, Map.of());
        Map<String, Object> settings = node.clientSettings();
        settings.put("transactional.id", "plain");
        try (Producer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("plain", "aborted")).get();
            producer.abortTransaction();
        }
        node.write("plain", 0, "waiting");
        JsonNode first = receive(ROOT, "plain", 10, PATIENT_MS).get().ok();
        assertThat(texts(first)).containsExactly("waiting");

        configure("plain", "share.release.backoff.ms", "60000");
        settle(ROOT, "plain", "release", first.findValue("receipt").asText()).ok();
        node.write("plain", 0, "next");
        assertThat(texts(receive(ROOT, "plain", 10, PATIENT_MS).get().ok())).containsExactly("next");
    }

    @Test
    void byDefaultARejectedRecordIsKeptShownAndSentBack() throws Exception {
        node.createTopic("kept", 1, Map.of());
        node.write("kept", 0, "poison");
        settle(ROOT, "kept", "reject",
                receive(ROOT, "kept", 1, PATIENT_MS).get().ok().findValue("receipt").asText())
                .ok();
        String finding = "Up to 1 dead letter in " + AutomaticLetterTopic.of("kept", "kept").name();
        try (ClusterClient cluster = ClusterClient.connect(node.clientSettings())) {
            Waits.until("the letter is written",
                    () -> explain(cluster, Subject.Kind.GROUP, "kept").contains(finding));
            assertThat(explain(cluster, Subject.Kind.CLUSTER, "")).contains(finding, "groups redrive kept");

            node.admin.deleteRecords(Map.of(new TopicPartition("kept", 0), RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();
            BoundedRedrive refused = BoundedRedrive.run(cluster, "kept", 10, true, false,
                    SystemClock.INSTANCE);
            assertThat(refused.records()).isZero();
            assertThat(refused.needingAppend()).isOne();
            assertThat(BoundedRedrive.run(cluster, "kept", 10, false, true, SystemClock.INSTANCE).report())
                    .contains("would append 1", "every group and consumer");
            assertThat(BoundedRedrive.run(cluster, "kept", 10, true, true, SystemClock.INSTANCE).records())
                    .isOne();
            assertThat(texts(receive(ROOT, "kept", 1, PATIENT_MS).get().ok())).containsExactly("poison");
            Waits.until("the letter is handled",
                    () -> !explain(cluster, Subject.Kind.CLUSTER, "").contains(finding));
        }
    }

    @Test
    void aRedriveReachesKafkasShareConsumerInOneGroupAndWritesNothing() throws Exception {
        createQueue("one", 1, 30_000);
        node.write("one", 0, "fine", "poison", "good");
        List<String> receipts = receive(ROOT, "one", 3, PATIENT_MS).get().ok().findValuesAsText("receipt");
        settle(ROOT, "one", "accept", receipts.get(0), receipts.get(2)).ok();
        settleWith("one", "reject", receipts.get(1), "\"reason\":\"Kein Empfänger\"").ok();
        Map<String, Object> settings = node.clientSettings();
        settings.putAll(Map.of("group.id", "one", "fetch.max.wait.ms", 10));

        try (ClusterClient cluster = ClusterClient.connect(node.clientSettings());
                KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(settings,
                        new StringDeserializer(), new StringDeserializer())) {
            Waits.until("the letter is written",
                    () -> explain(cluster, Subject.Kind.GROUP, "one").contains("Up to 1 dead letter"));
            assertThat(redrive(cluster, "one").report()).contains("Offset rejected by client. Kein Empfänger",
                    "No other group");
            consumer.subscribe(List.of("one"));
            List<String> consumed = new ArrayList<>();
            while (consumed.isEmpty())
                consumer.poll(Duration.ofMillis(100)).forEach(each -> consumed.add(each.value()));

            assertThat(consumed).containsExactly("poison");
            TopicPartition source = new TopicPartition("one", 0);
            assertThat(
                    node.admin.listOffsets(Map.of(source, OffsetSpec.latest())).partitionResult(source).get()
                            .offset())
                    .isEqualTo(3);
            assertThat(groups()).contains("one").doesNotContain("one-redrive");
            assertThatThrownBy(() -> node.admin.deleteConsumerGroups(List.of("one-redrive")).all().get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            assertThatThrownBy(() -> GroupOffsets.deleteGroup(cluster, "one-redrive"))
                    .hasMessage(RedriveGroup.NOT_DELETABLE);
            assertThat(redrive(cluster, "one").records()).isZero();
        }
    }

    @Test
    void theProgressOfTheLastReleaseCountsAndIsHiddenUnlikeAConsumerWithSuchAName() throws Exception {
        createQueue("old", 1, 30_000);
        node.write("old", 0, "sent before", "due");
        settle(ROOT, "old", "reject", receive(ROOT, "old", 2, PATIENT_MS).get().ok()
                .findValuesAsText("receipt").toArray(String[]::new)).ok();
        try (ClusterClient cluster = ClusterClient.connect(node.clientSettings())) {
            Waits.until("the letters are written",
                    () -> explain(cluster, Subject.Kind.GROUP, "old").contains("Up to 2 dead letters"));
            Map<TopicPartition, OffsetAndMetadata> offsets = Map.of(
                    new TopicPartition(AutomaticLetterTopic.of("old", "old").name(), 0),
                    new OffsetAndMetadata(1));
            node.admin.alterConsumerGroupOffsets("old-redrive", offsets).all().get();
            node.admin.alterConsumerGroupOffsets("app-redrive", offsets).all().get();

            assertThat(groups()).contains("app-redrive").doesNotContain("old-redrive");
            ListGroupsRequestData ofMirror = new ListGroupsRequestData();
            ofMirror.unknownTaggedFields().add(new RawTaggedField(RedriveGroup.LIST_TAG, new byte[0]));
            assertThat(cluster.send(cluster.brokers().iterator().next(),
                    new ListGroupsRequest(ofMirror, (short) 5)).data().toString()).contains("old-redrive");
            node.admin.deleteConsumerGroups(List.of("app-redrive")).all().get();
            assertThat(redrive(cluster, "old").records()).isOne();
            assertThat(texts(receive(ROOT, "old", 5, PATIENT_MS).get().ok())).containsExactly("due");
        }
    }

    @Test
    void aReleaseTakesADelayAndWhatIsBeyondALimitIsRefusedWithoutEffect() throws Exception {
        createQueue("noted", 1, 30_000);
        node.write("noted", 0, "later");
        String receipt = receive(ROOT, "noted", 1, PATIENT_MS).get().ok().findValue("receipt").asText();

        settleWith("noted", "release", receipt, "\"delay_ms\":60001").assertFails(422,
                "group.share.max.release.backoff.ms");
        settleWith("noted", "release", receipt, "\"delay_ms\":-1").assertFails(422, "delay_ms");
        settleWith("noted", "accept", receipt, "\"delay_ms\":1").assertFails(422, "is unexpected");
        settleWith("noted", "reject", receipt, "\"reason\":\"" + "ä".repeat(501) + "\"").assertFails(422,
                "1000 bytes");
        settleWith("noted", "release", receipt, "\"delay_ms\":60000").ok();

        node.write("noted", 0, "next");
        assertThat(texts(receive(ROOT, "noted", 5, PATIENT_MS).get().ok())).containsExactly("next");
        for (String key : List.of("share.release.backoff.ms", "share.release.backoff.max.ms"))
            assertThatThrownBy(() -> configure("noted", key, "60001"))
                    .hasCauseInstanceOf(InvalidConfigurationException.class)
                    .hasMessageContaining("group.share.max.release.backoff.ms");
        node.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""),
                List.of(new AlterConfigOp(new ConfigEntry("group.share.max.release.backoff.ms", "90000"),
                        AlterConfigOp.OpType.SET))))
                .all().get();
        configure("noted", "share.release.backoff.ms", "90000");
    }

    private static BoundedRedrive redrive(ClusterClient cluster, String group) throws CommandException {
        return BoundedRedrive.run(cluster, group, 10, true, false, SystemClock.INSTANCE);
    }

    private List<String> groups() throws Exception {
        return node.admin.listGroups().all().get().stream().map(GroupListing::groupId).toList();
    }

    private Answer settleWith(String group, String verb, String receipt, String field) {
        return node.post(ROOT, "/queues/" + group + "/" + verb, JSON,
                "{\"receipts\":[\"" + receipt + "\"]," + field + "}");
    }

    @Test
    void anExpiredReceiptDecidesNoLaterDeliveryAndExplainNamesTheExpiry() throws Exception {
        createQueue("late", 2, 1_000);
        node.write("late", 0, "slow");
        String expired = receive(ROOT, "late", 1, PATIENT_MS).get().ok().findValue("receipt").asText();
        configure("late", "share.record.lock.duration.ms", "30000");

        JsonNode redelivered = receive(ROOT, "late", 1, PATIENT_MS).get().ok();

        assertThat(redelivered.findValue("delivery_count").asInt()).isEqualTo(2);
        settle(ROOT, "late", "reject", expired).assertFails(409, "40901");
        try (ClusterClient cluster = ClusterClient.connect(node.clientSettings())) {
            assertThat(ShareGroupDiagnosis.of(new ShareGroupReader(cluster).read(describe("late"))))
                    .extracting(HealthFinding::code).containsExactly("receiptsExpired");
        }
        settle(ROOT, "late", "accept", redelivered.findValue("receipt").asText()).ok();
    }

    @Test
    void aReceiptIsOnlyForItsUserAndGroupAndRightsAreCheckedAgain() throws Exception {
        createQueue("guarded", 1, 30_000);
        node.write("guarded", 0, "one");
        AclBinding onGroup = RecordsNode.acl("ann", AclOperation.READ, ResourceType.GROUP, "guarded");
        node.admin
                .createAcls(List.of(onGroup,
                        RecordsNode.acl("ann", AclOperation.READ, ResourceType.TOPIC, "guarded"),
                        RecordsNode.acl("bob", AclOperation.READ, ResourceType.TOPIC, "guarded")))
                .all().get();

        receive("bob", "guarded", 1, 0).get().assertFails(403, "GROUP_AUTHORIZATION_FAILED");
        String receipt = receive("ann", "guarded", 1, PATIENT_MS).get().ok().findValue("receipt").asText();
        receive("bob", "guarded", 1, 0).get().assertFails(403, "GROUP_AUTHORIZATION_FAILED");
        settle(ROOT, "guarded", "accept", receipt).assertFails(409, "40901");
        settle("ann", "other", "accept", receipt).assertFails(422, "is not a receipt of this group");
        settle("ann", "guarded", "renew", receipt).ok();
        node.admin.deleteAcls(List.of(onGroup.toFilter())).all().get();
        settle("ann", "guarded", "accept", receipt).assertFails(403, "40301");
    }

    @Test
    void waitingCallsGetOneRecordEachAlsoFromANewPartition() throws Exception {
        createQueue("workers", 2, 30_000);
        assertThat(texts(receive(ROOT, "workers", 1, 0).get().ok())).isEmpty();
        List<CompletableFuture<Answer>> calls = Stream.generate(() -> receive(ROOT, "workers", 1, PATIENT_MS))
                .limit(5).toList();

        node.write("workers", 0, "a", "b");
        node.write("workers", 1, "c", "d");
        node.admin.createPartitions(Map.of("workers", NewPartitions.increaseTo(3))).all().get();
        try (Producer<String, String> producer = new KafkaProducer<>(node.clientSettings(),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>("workers", 2, null, "e")).get();
        }

        List<List<String>> received = new ArrayList<>();
        for (CompletableFuture<Answer> each : calls)
            received.add(texts(each.get().ok()));
        assertThat(received).extracting(List::toString).containsExactlyInAnyOrder("[a]", "[b]", "[c]", "[d]",
                "[e]");
    }

    @Test
    void aNativeConsumerKeepsAllPartitionsAndGetsWhatHttpHasNotLocked() throws Exception {
        createQueue("mixed", 2, 30_000);
        node.write("mixed", 0, "over http", "native 0");
        assertThat(texts(receive(ROOT, "mixed", 1, PATIENT_MS).get().ok())).containsExactly("over http");
        node.write("mixed", 1, "native 1");
        Map<String, Object> settings = node.clientSettings();
        settings.putAll(Map.of("group.id", "mixed", "fetch.max.wait.ms", 10));

        List<String> consumed = new ArrayList<>();
        try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(settings,
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("mixed"));
            while (consumed.size() < 2)
                consumer.poll(Duration.ofMillis(100)).forEach(each -> consumed.add(each.value()));
            assertThat(describe("mixed").members()).extracting(ShareMemberDescription::clientId)
                    .hasSize(2).contains("tidemark-http");
        }
        assertThat(consumed).containsExactlyInAnyOrder("native 0", "native 1");
    }

    @Test
    void anOrderedGroupGivesOutTheNextRecordOfAKeyOnlyOnceTheEarlierOneIsDecided() throws Exception {
        createQueue("ordered", 1, 30_000);
        configure("ordered", "share.ordering", "key");
        node.post(ROOT, "/topics/ordered", RecordsNode.V2_TEXT, """
                {"records": [{"key": "a", "value": "a1"}, {"key": "a", "value": "a2"},
                             {"key": "b", "value": "b1"}]}""").ok();

        JsonNode first = receive(ROOT, "ordered", 10, PATIENT_MS).get().ok();
        assertThat(texts(first)).containsExactly("a1", "b1");
        settle(ROOT, "ordered", "release", first.findValue("receipt").asText()).ok();
        JsonNode retried = receive(ROOT, "ordered", 10, PATIENT_MS).get().ok();
        assertThat(texts(retried)).containsExactly("a1");
        CompletableFuture<Answer> waiting = receive(ROOT, "ordered", 10, PATIENT_MS);
        assertThat(texts(receive(ROOT, "ordered", 10, 0).get().ok())).isEmpty();
        settle(ROOT, "ordered", "accept", retried.findValue("receipt").asText()).ok();

        assertThat(texts(waiting.get().ok())).containsExactly("a2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "key"})
    void recordsThatDoNotFitIntoAReplyComeLaterAsTheirFirstDelivery(String ordering) throws Exception {
        String name = "large-" + ordering;
        createQueue(name, 1, 30_000);
        configure(name, "share.ordering", ordering);
        Map<String, Object> settings = node.clientSettings();
        settings.putAll(Map.of("compression.type", "zstd", "batch.size", 16 << 20, "linger.ms", 30_000));
        try (Producer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(),
                new StringSerializer())) {
            List<Future<RecordMetadata>> sent = IntStream.range(0, 12)
                    .mapToObj(each -> producer
                            .send(new ProducerRecord<>(name, "key " + each, "x".repeat(600_000))))
                    .toList();
            producer.flush();
            sent.getLast().get();
        }

        List<String> offsets = new ArrayList<>();
        while (offsets.size() < 12) {
            JsonNode reply = receive(ROOT, name, 20, PATIENT_MS).get().ok();
            assertThat(reply.findValues("error")).isEmpty();
            assertThat(reply.findValuesAsText("delivery_count")).containsOnly("1");
            offsets.addAll(reply.findValuesAsText("offset"));
        }

        assertThat(offsets).isEqualTo(IntStream.range(0, 12).mapToObj(Integer::toString).toList());
    }

    private static String explain(ClusterClient cluster, Subject.Kind kind, String name) {
        try {
            return new Explainer(cluster, _ -> {}).explain(kind, name).findings().toString();
        } catch (CommandException e) {
            throw new AssertionError(e);
        }
    }

    private ShareGroupDescription describe(String group) throws Exception {
        return Objects.requireNonNull(node.admin.describeShareGroups(List.of(group)).all().get().get(group));
    }

    private void createQueue(String name, int partitions, int lockMs) throws Exception {
        node.createTopic(name, partitions, Map.of());
        configure(name, "share.release.backoff.mode", "off");
        configure(name, "share.record.lock.duration.ms", Integer.toString(lockMs));
    }

    private void configure(String group, String key, String value) throws Exception {
        node.admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all()
                .get();
    }

    private CompletableFuture<Answer> receive(String user, String name, int maxRecords, int timeoutMs) {
        return node.startPost(user, "/queues/" + name + "/receive", JSON,
                "{\"topic\":\"%s\",\"max_records\":%d,\"timeout\":%d}".formatted(name, maxRecords,
                        timeoutMs));
    }

    private Answer settle(String user, String group, String verb, String... receipts) {
        return node.post(user, "/queues/" + group + "/" + verb, JSON,
                "{\"receipts\":[\"" + String.join("\",\"", receipts) + "\"]}");
    }
}
