package io.tidemark.controller.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.access.Acls;
import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditEntry.Result;
import io.tidemark.common.audit.AuditJson;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.AuditImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.wire.BodyCodec;
import io.tidemark.controller.active.ControllerFixture;
import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.active.FakeConnection;
import io.tidemark.controller.call.AuditReport;
import io.tidemark.controller.call.ForwardRequest;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the events that the active controller commits with the changes of forwarded requests. */
class AuditedChangesTest {
    private static final AuditActor ANN = new AuditActor("User:ann", "10.1.2.3");
    private static final Uuid ORDERS = new Uuid(1, 1);

    private final ControllerFixture fixture = new ControllerFixture(ControllerLimits.DEFAULT,
            "audit.enable=true",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    private final List<Integer> unregistered = new ArrayList<>();
    private List<MetadataRecord> decided = List.of();
    private final ForwardService service = new ForwardService(fixture.controller, new CommandRegistry()
            .decide(ApiKeys.ALTER_CONFIGS, AlterConfigsRequestData.class,
                    (_, _, _) -> new ControllerResult<>(decided, new AlterConfigsResponseData()))
            .decide(ApiKeys.CREATE_TOPICS, CreateTopicsRequestData.class, new CreateTopics())
            .serve(ApiKeys.UNREGISTER_BROKER, UnregisterBrokerRequestData.class,
                    (_, request, _) -> unregistered.add(request.brokerId())),
            null);
    private int seen;

    @BeforeEach
    void activate() {
        fixture.activate(1);
        change(Events.registered(1, 1), Events.unfenced(1, 1));
    }

    private void raiseLevel() {
        assertThat(
                change(Events.featureLevel(KnownFeatures.METADATA_VERSION, KnownFeatures.WITH_AUDIT_TRAIL)))
                .map(AuditedChangesTest::values)
                .containsExactly("feature/metadata.version {level=1} {level=5}");
    }

    private void send(ForwardRequest.Builder request) {
        fixture.shard
                .execute(() -> service.onForward(new FakeConnection("broker"), request.build(), _ -> {}));
        fixture.settle();
    }

    private void send(ApiMessage request) {
        short version = request.highestSupportedVersion();
        send(ForwardRequest.newBuilder().setApiKey(request.apiKey()).setApiVersion(version)
                .setBody(ByteString.copyFrom(BodyCodec.write(request, version))).setPrincipal(ANN.user())
                .setClientAddress(ANN.address()));
    }

    /** Commits what is in flight, and returns the new events. */
    private List<AuditEntry> commit() {
        fixture.quorum.commitAll();
        fixture.settle();
        List<AuditEntry> all = fixture.committed().audit().queued().stream()
                .flatMap(each -> AuditImage.unpack(each).stream())
                .map(each -> AuditJson.read(each.getBytes(StandardCharsets.UTF_8)).orElseThrow().entry())
                .toList();
        List<AuditEntry> added = all.subList(seen, all.size());
        seen = all.size();
        return added;
    }

    private List<AuditEntry> change(MetadataRecord... records) {
        decided = List.of(records);
        send(new AlterConfigsRequestData());
        assertThat(fixture.inFlight()).as("the batch of the change and its events").hasSize(1);
        return commit();
    }

    private static String values(AuditEntry entry) {
        return entry.resource() + " " + entry.oldValues() + " " + entry.newValues();
    }

    private static MetadataRecord ofOrders(String key, String value) {
        return Events.config(ConfigResourceType.TOPIC, "orders", Map.of(key, value));
    }

    @Test
    void aClusterThatMayHaveOlderNodesGetsNoEvents() {
        assertThat(change(Events.topic(ORDERS, "orders"))).isEmpty();
        assertThat(fixture.committed().audit().nextSequence()).isZero();
    }

    @Test
    void anEventHasTheClientAndTheValuesThatDiffer() {
        raiseLevel();
        List<AuditEntry> events = new ArrayList<>(change(Events.topic(ORDERS, "orders"),
                Events.created(Events.partition(ORDERS, 0, 1)), ofOrders("retention.ms", "7")));
        events.addAll(change(ofOrders("retention.ms", "1"), ofOrders("segment.ms", "2")));
        events.addAll(change(Events.quota("user", "bob", "producer_byte_rate", 2e7)));
        events.addAll(change(Acls.added(Acls.allow("User:bob", AclOperation.READ, "orders").build())));
        events.addAll(change(Events.topicDeleted(ORDERS)));

        assertThat(events).allMatch(each -> each.actor().equals(ANN) && each.action().equals("AlterConfigs"))
                .map(each -> values(each).replace(ORDERS.toString(), "ID")).containsExactly(
                        "topic/orders {} {id=ID, partitions=1, replication.factor=1, retention.ms=7}",
                        "topic/orders {retention.ms=7} {retention.ms=1, segment.ms=2}",
                        "quota/user bob {} {producer_byte_rate=20000000}",
                        "topic/orders {} {host=*, operation=READ, pattern=LITERAL, permission=ALLOW,"
                                + " principal=User:bob}",
                        "topic/orders {id=ID, partitions=1, replication.factor=1, retention.ms=1, segment.ms=2} {}");
    }

    @Test
    void theChangeOfASecretHasAnEventWithoutIt() {
        raiseLevel();
        List<AuditEntry> events = new ArrayList<>();
        for (String secret : List.of("hunter1", "hunter2"))
            events.addAll(change(
                    Events.config(ConfigResourceType.BROKER, "1",
                            Map.of("listener.name.a.ssl.keystore.password", secret)),
                    Events.record().setMirrorChanged(Events.mirror("m").clearClientConfigs()
                            .addClientConfigs(ConfigEntry.newBuilder().setKey("any").setValue(secret)))
                            .build()));

        assertThat(events).hasSize(4).asString().doesNotContain("hunter");
        assertThat(values(events.getLast()))
                .isEqualTo("mirror/m {client.any=[hidden]} {client.any=[hidden]}");
    }

    @Test
    void aBrokerIsUnregisteredOnlyWhenTheEventAboutTheRequestIsCommitted() {
        raiseLevel();

        send(new UnregisterBrokerRequestData().setBrokerId(1));
        assertThat(unregistered).isEmpty();

        assertThat(commit()).singleElement().returns(ANN, AuditEntry::actor)
                .returns(AuditResource.broker(1), AuditEntry::resource)
                .returns(Result.UNKNOWN, AuditEntry::outcome);
        assertThat(unregistered).containsExactly(1);
    }

    @Test
    void aBrokerThatEndsWithoutWritingItsEventsIsReported() {
        raiseLevel();
        assertThat(change(Events.inControlledShutdown(1, 1))).isEmpty();
        assertThat(change(restart(2))).isEmpty();

        assertThat(change(restart(3))).singleElement().returns(Kind.LOSS, AuditEntry::kind);

        send(ForwardRequest.newBuilder().setApiKey(NodeStatusApi.KEY).setAuditReport(AuditReport.newBuilder()
                .setUnwritten(AuditReport.Unwritten.newBuilder().setBrokerId(1).setCount(7))));
        assertThat(commit()).singleElement().returns(Kind.LOSS, AuditEntry::kind).returns(7L,
                AuditEntry::count);
    }

    private static MetadataRecord restart(long epoch) {
        return Events.record().setBrokerRegistered(
                Events.registration(1, epoch).setIncarnationId(UuidValues.of(new Uuid(9, epoch)))).build();
    }

    @Test
    void noClientCanCreateTheAuditTopic() {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (String name : List.of(AuditTopic.NAME, "other"))
            request.topics().add(new CreatableTopic().setName(name).setNumPartitions(AuditTopic.PARTITIONS)
                    .setReplicationFactor((short) 1));

        send(request);
        commit();

        assertThat(fixture.committed().topics().names()).containsExactly("other");
    }
}
