package io.tidemark.broker.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.activity.ConnectionActivity.ClientFacts;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.sasl.Objection;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class AuditRecorderTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final InetAddress HOST = InetAddress.ofLiteral("10.1.2.3");

    private record Client(KafkaPrincipal principal, InetAddress remoteAddress, int remotePort,
            String listenerName,
            String library, boolean isDelegated) implements ClientFacts {
        Client(String user, String listener) {
            this(new KafkaPrincipal("User", user), HOST, 1, listener, "", false);
        }

        @Override
        public boolean isBrokerOn(String interBrokerListener) {
            return listenerName.equals(interBrokerListener);
        }
    }

    private final AuditRecorder recorder = new AuditRecorder(1, "BROKERS", new SimulatedClock(),
            new SeededRandomness(1));
    private ClusterImage image = ClusterImage.EMPTY;

    private void apply(MetadataRecord... records) {
        ClusterDelta delta = image.replay(List.of(records), image.endOffset() + 1);
        image = delta.after();
        recorder.onDelta(delta);
    }

    private static MetadataRecord audited(String operations) {
        return Events.config(ConfigResourceType.TOPIC, "orders", Map.of("audit.operations", operations));
    }

    private List<AuditEntry> take(int partition) {
        EventQueue queue = recorder.queues().stream().filter(each -> each.partition == partition).findFirst()
                .orElseThrow();
        List<byte[]> events = queue.peek(Integer.MAX_VALUE);
        queue.remove(events.size());
        return events.stream().map(each -> AuditJson.read(each).orElseThrow().entry()).toList();
    }

    private List<String> accesses() {
        return take(AuditTopic.ACCESS_PARTITION).stream()
                .map(each -> each.actor().user() + " " + each.kind() + " " + each.resource()).toList();
    }

    private void refuse(String user, String topic) {
        recorder.record(AuditEntry.of(Kind.REFUSAL, new AuditActor(user, "10.1.2.3"), "Fetch",
                AuditResource.topic(topic)).withOutcome(Result.DENIED, "no right"));
    }

    @Test
    void aUserHasOneEventForEachAuditedTopicAndInterval() {
        apply(Events.topic(ORDERS, "orders"), Events.topic(new Uuid(2, 2), "other"), audited("read"));

        for (Object topic : List.of(ORDERS, "orders", "other", ORDERS)) {
            recorder.onRecords(ApiKeys.FETCH, topic, new Client("ann", "CLIENTS"));
            recorder.onRecords(ApiKeys.SHARE_FETCH, topic, new Client("bob", "CLIENTS"));
            recorder.onRecords(ApiKeys.FETCH, topic, new Client("node", "BROKERS"));
            recorder.onRecords(ApiKeys.PRODUCE, topic, new Client("ann", "CLIENTS"));
        }
        assertThat(accesses()).containsExactly("User:ann READ topic/orders", "User:bob READ topic/orders");

        recorder.endInterval();
        recorder.onRecords(ApiKeys.FETCH, ORDERS, new Client("ann", "CLIENTS"));
        assertThat(accesses()).containsExactly("User:ann READ topic/orders");
    }

    @Test
    void theConfigOfATopicAppliesAtOnceAndEndsWithTheTopic() {
        apply(Events.topic(ORDERS, "orders"), audited("read"));
        apply(audited("write"));
        recorder.onRecords(ApiKeys.FETCH, ORDERS, new Client("ann", "CLIENTS"));
        recorder.onRecords(ApiKeys.PRODUCE, ORDERS, new Client("ann", "CLIENTS"));
        apply(Events.topicDeleted(ORDERS), Events.topic(new Uuid(3, 3), "orders"));
        recorder.onRecords(ApiKeys.PRODUCE, "orders", new Client("bob", "CLIENTS"));

        assertThat(accesses()).containsExactly("User:ann WRITE topic/orders");
    }

    @Test
    void aLoginIsRecordedOncePerIntervalAndAFailedOneNamesItsUser() {
        for (int i = 0; i < 3; i++) {
            recorder.onLogin(new KafkaPrincipal("User", "ann"), HOST, ClientAudit.KAFKA_LOGIN);
            recorder.onFailedLogin(new Objection("wrong password", "wrong", "bob"), HOST,
                    ClientAudit.HTTP_LOGIN);
        }
        recorder.endSummaries();

        assertThat(accesses()).containsExactly("User:ann LOGIN cluster");
        assertThat(take(AuditTopic.FAILURES_PARTITION)).map(each -> each.actor().user() + " " + each.count())
                .containsExactly("User:bob 1", "User:bob 2");
    }

    @Test
    void aFloodOfRefusalsIsCountedInFewSmallEventsAndLeavesRoomForChanges() {
        for (int i = 0; i < 30_000; i++)
            refuse("User:" + (i % 2 == 0 ? "eve" : i), "t" + i + "x".repeat(i < 100 ? 30_000 : 0));
        recorder.record(AuditEntry.of(Kind.CHANGE, AuditWorld.ANN, "DeleteGroups", AuditResource.group("g")));
        recorder.endSummaries();

        List<AuditEntry> refusals = take(AuditTopic.FAILURES_PARTITION);
        assertThat(refusals).hasSizeLessThanOrEqualTo(3 * FloodSummary.MAX_KINDS + 3)
                .allMatch(each -> each.resource().name().length() < 400);
        assertThat(refusals.stream().mapToLong(AuditEntry::count).sum()).isEqualTo(30_000);
        assertThat(take(AuditTopic.CHANGES_PARTITION)).hasSize(1);
        assertThat(recorder.lost()).isZero();
    }

    @Test
    void oneClientsFloodDoesNotHideTheRefusalOfAnother() {
        for (int i = 0; i < 1_000; i++)
            refuse("User:eve", "t" + i);
        refuse("User:bob", "salaries");

        assertThat(take(AuditTopic.FAILURES_PARTITION).getLast().resource().name()).isEqualTo("salaries");
    }

    @Test
    void aChangeWithManyValuesBecomesSeveralEventsThatHaveThemAll() {
        Map<String, String> offsets = IntStream.range(0, 250).boxed()
                .collect(Collectors.toMap(i -> "partition." + i + ".offset", i -> "0"));

        recorder.record(AuditEntry.of(Kind.CHANGE, AuditWorld.ANN, "OffsetCommit", AuditResource.group("g"))
                .withValues(Map.of(), offsets));

        assertThat(take(AuditTopic.CHANGES_PARTITION)).hasSize(3).flatMap(each -> each.newValues().keySet())
                .containsExactlyInAnyOrderElementsOf(offsets.keySet());
    }
}
