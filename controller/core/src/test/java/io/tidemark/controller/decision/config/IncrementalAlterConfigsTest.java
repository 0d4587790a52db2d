package io.tidemark.controller.decision.config;

import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.APPEND;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.DELETE;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SET;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SUBTRACT;
import static org.apache.kafka.common.config.ConfigResource.Type.BROKER;
import static org.apache.kafka.common.config.ConfigResource.Type.CLIENT_METRICS;
import static org.apache.kafka.common.config.ConfigResource.Type.GROUP;
import static org.apache.kafka.common.config.ConfigResource.Type.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncrementalAlterConfigsTest {
    private static final ConfigResource T = ConfigResource.topic("t");

    private final ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(3), "t", 0, 1, 2)
            .replay(Events.config(ConfigResourceType.TOPIC, "t",
                    Map.of("retention.ms", "1000", "cleanup.policy", "compact")));

    @Test
    void keysAreSetDeletedExtendedAndShortened() {
        AlterConfigsResource wanted = of(TOPIC, "t");
        op(wanted, SET, "segment.bytes", "2MiB");
        op(wanted, DELETE, "retention.ms", null);
        op(wanted, APPEND, "cleanup.policy", "delete");
        op(wanted, APPEND, "leader.replication.throttled.replicas", "0:1, 0:2,0:1");
        op(wanted, SUBTRACT, "follower.replication.throttled.replicas", "0:1");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(wanted);
        assertDone(controllerResult);
        assertThat(controllerResult.records()).hasSize(1);
        assertThat(ClusterImages.replayed(image, controllerResult.records()).configs().of(T).values())
                .isEqualTo(Map.of("segment.bytes", "2MiB", "cleanup.policy", "compact,delete",
                        "leader.replication.throttled.replicas", "0:1,0:2",
                        "follower.replication.throttled.replicas", ""));
    }

    @Test
    void remoteStorageIsSwitchedOffOnlyTogetherWithWhatIsThere() {
        ClusterImage tiered = image.replay(Events.config(ConfigResourceType.TOPIC, "t",
                Map.of("remote.storage.enable", "true")));
        AlterConfigsResource off = of(TOPIC, "t");
        op(off, SET, "remote.storage.enable", "false");
        assertRefused(decide(tiered, off), Errors.INVALID_CONFIG, "remote.log.delete.on.disable");
        op(off, SET, "remote.log.delete.on.disable", "true");
        assertDone(decide(tiered, off));
    }

    @Test
    void theTopicOfSchemasStaysWithoutRetention() {
        ClusterImage plain = ClusterImages.withTopic(image, "_schemas", 1);
        AlterConfigsResource wanted = of(TOPIC, "_schemas");
        op(wanted, SET, "cleanup.policy", "compact,delete");

        assertDone(decide(plain, wanted.duplicate()));
        assertRefused(decide(plain.replay(Events.config(ConfigResourceType.TOPIC, "_schemas",
                Map.of("cleanup.policy", "compact"))), wanted.duplicate()), Errors.INVALID_CONFIG,
                "delete schemas");
    }

    @Test
    void schemaValidationNeedsALevelThatExcludesOlderBrokers() {
        AlterConfigsResource wanted = of(TOPIC, "t");
        op(wanted, SET, "confluent.value.schema.validation", "true");
        assertRefused(decide(image.replay(Events.featureLevel("metadata.version", 2)), wanted.duplicate()),
                Errors.INVALID_CONFIG,
                "tidemark features upgrade");
        assertDone(decide(image.replay(Events.featureLevel("metadata.version", 3)), wanted.duplicate()));
    }

    @Test
    void schemaValidationThatWouldNotApplyIsRefused() {
        AlterConfigsResource wanted = of(TOPIC, "t");
        op(wanted, SET, "schema.payload.validation", "true");
        assertRefused(decide(wanted.duplicate()), Errors.INVALID_CONFIG, "no effect alone");
        op(wanted, SET, "confluent.key.schema.validation", "true");
        op(wanted, SET, "errors.deadletterqueue.group.enable", "true");
        assertRefused(decide(wanted.duplicate()), Errors.INVALID_CONFIG, "dead-letter topic");
        op(wanted, SET, "confluent.key.subject.name.strategy", "com.example.OwnStrategy");
        assertRefused(decide(wanted.duplicate()), Errors.INVALID_CONFIG, "TopicRecordNameStrategy");
    }

    @Test
    void aListThatIsNotSetGrowsFromWhatCounts() {
        ClusterImage compacting = image.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("log.cleanup.policy", "compact"))).replay(Events.topic(
                        new Uuid(9, 9), "u"));
        AlterConfigsResource wanted = of(TOPIC, "u");
        op(wanted, APPEND, "cleanup.policy", "delete");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(compacting, wanted);
        assertThat(ClusterImages.replayed(compacting, controllerResult.records()).configs()
                .of(ConfigResource.topic("u"))
                .value("cleanup.policy")).isEqualTo("compact,delete");
    }

    @Test
    void operationsWithoutAChangeWriteNoRecord() {
        AlterConfigsResource wanted = of(TOPIC, "t");
        op(wanted, SET, "retention.ms", "1000");
        op(wanted, DELETE, "segment.bytes", null);
        op(wanted, APPEND, "cleanup.policy", "compact");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(wanted);
        assertDone(controllerResult);
        assertThat(controllerResult.records()).isEmpty();
    }

    /** Kafka ignores repeated items (KIP-1161), and an empty one after the last comma. */
    @Test
    void aListMayRepeatItself() {
        AlterConfigsResource wanted = of(TOPIC, "t");
        op(wanted, SET, "cleanup.policy", "delete,compact,delete");
        op(wanted, SET, "leader.replication.throttled.replicas", "0:1,0:1,");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(wanted);
        assertDone(controllerResult);
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.configs().of(T).values()).containsEntry("cleanup.policy", "delete,compact")
                .containsEntry("leader.replication.throttled.replicas", "0:1");
        AlterConfigsResource less = of(TOPIC, "t");
        op(less, SUBTRACT, "cleanup.policy", "delete");
        assertThat(ClusterImages.replayed(after, decide(after, less).records()).configs().of(T)
                .value("cleanup.policy")).isEqualTo("compact");
    }

    /** No client could undo it, since each one needs a connection. */
    @Test
    void valuesThatBlockAllConnectionsAreRefusedInStepsToo() {
        AlterConfigsResource named = of(BROKER, "");
        op(named, SET, "max.connections.per.ip", "0");
        op(named, SET, "max.connections.per.ip.overrides", "10.0.0.1:5");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(named);
        assertDone(controllerResult);
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        AlterConfigsResource unnamed = of(BROKER, "");
        op(unnamed, DELETE, "max.connections.per.ip.overrides", null);
        assertRefused(decide(after, unnamed), Errors.INVALID_REQUEST, "allows no address to connect");
    }

    @Test
    void aDefaultCannotBlockTheConnectionsOfOneBroker() {
        AlterConfigsResource named = of(BROKER, "");
        op(named, SET, "max.connections.per.ip.overrides", "10.0.0.1:5");
        ClusterImage after = ClusterImages.replayed(image, decide(named).records())
                .replay(Events.config(ConfigResourceType.BROKER, "1", Map.of("max.connections.per.ip", "0")));
        AlterConfigsResource nobody = of(BROKER, "");
        op(nobody, SET, "max.connections.per.ip.overrides", "10.0.0.1:0");
        assertRefused(decide(after, nobody), Errors.INVALID_REQUEST, "allows no address to connect");
    }

    @Test
    void anInvalidValueDoesNotBlockOtherChanges() {
        ClusterImage with = image.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                Map.of("max.connections", "0", "log.retention.ms", "5")));
        AlterConfigsResource other = of(BROKER, "");
        op(other, DELETE, "log.retention.ms", null);
        assertDone(decide(with, other));
    }

    @Test
    void eachKindOfResourceHasItsOwnConfigs() {
        AlterConfigsResource broker = of(BROKER, "01");
        op(broker, SET, "leader.replication.throttled.rate", "1MiB");
        op(broker, SET, "listener.name.internal.max.connections", "5");
        AlterConfigsResource all = of(BROKER, "");
        op(all, SET, "log.retention.ms", "7d");
        AlterConfigsResource group = of(GROUP, "g");
        op(group, SET, "example.reset", "earliest");
        AlterConfigsResource metrics = of(CLIENT_METRICS, "m");
        op(metrics, SET, "match", "client_id=app-.*,client_software_name=x");
        op(metrics, APPEND, "metrics", "org.apache.kafka.");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(broker, all, group,
                metrics);
        assertDone(controllerResult);
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.configs().of(ConfigResource.broker(1)).values()).isEqualTo(
                Map.of("leader.replication.throttled.rate", "1MiB",
                        "listener.name.internal.max.connections", "5"));
        assertThat(after.configs().of(ConfigResource.CLUSTER_DEFAULT).values())
                .isEqualTo(Map.of("log.retention.ms", "7d"));
        assertThat(after.configs().of(new ConfigResource(ConfigResourceType.GROUP, "g")).values())
                .isEqualTo(Map.of("example.reset", "earliest"));
        assertThat(after.configs().of(new ConfigResource(ConfigResourceType.CLIENT_METRICS, "m")).values())
                .hasSize(2).containsEntry("metrics", "org.apache.kafka.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "TOPIC | '' | INVALID_REQUEST", "TOPIC | nobody | UNKNOWN_TOPIC_OR_PARTITION",
        "BROKER | 7 | BROKER_ID_NOT_REGISTERED", "BROKER | -1 | INVALID_REQUEST",
        "BROKER | one | INVALID_REQUEST", "BROKER | 99999999999 | INVALID_REQUEST",
        "GROUP | '' | INVALID_REQUEST", "CLIENT_METRICS | '' | INVALID_REQUEST",
        "BROKER_LOGGER | 1 | INVALID_REQUEST", "UNKNOWN | x | INVALID_REQUEST"})
    void resourcesThatCannotHaveConfigsAreRefused(org.apache.kafka.common.config.ConfigResource.Type type,
            String name, Errors error) {
        AlterConfigsResource wanted = of(type, name);
        op(wanted, DELETE, "retention.ms", null);
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(wanted);
        assertRefused(controllerResult, error, "");
        assertThat(controllerResult.response().responses().getFirst().resourceType()).isEqualTo(type.id());
        assertThat(controllerResult.response().responses().getFirst().resourceName()).isEqualTo(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "TOPIC | t | SET | retention.msec | 1 | INVALID_CONFIG | did you mean retention.ms?",
        "TOPIC | t | DELETE | retention.msec | | INVALID_CONFIG | did you mean retention.ms?",
        "TOPIC | t | SET | retention.ms | -7 | INVALID_CONFIG | of at least -1",
        "TOPIC | t | SET | retention.ms | | INVALID_REQUEST | has no value",
        "TOPIC | t | APPEND | cleanup.policy | | INVALID_REQUEST | has no value",
        "TOPIC | t | APPEND | retention.ms | 7 | INVALID_CONFIG | is not a list",
        "TOPIC | t | SUBTRACT | retention.ms | 7 | INVALID_CONFIG | is not a list",
        "TOPIC | t | APPEND | cleanup.policy | shred | INVALID_CONFIG | a list of compact, delete",
        "TOPIC | t | SET | log.retention.ms | 7 | INVALID_CONFIG | is not a topic's key",
        "BROKER | 1 | SET | node.id | 7 | INVALID_REQUEST | cannot be changed while brokers run",
        "BROKER | '' | SET | num.partitions | 7 | INVALID_REQUEST | cannot be changed while brokers run",
        "BROKER | '' | SET | ssl.client.auth | none | INVALID_REQUEST | set it for each one",
        "BROKER | 1 | SET | ssl.keystore.location | /k | INVALID_REQUEST | cannot be changed while brokers run",
        "BROKER | 1 | SET | listeners | A://:1 | INVALID_REQUEST | cannot be changed while brokers run",
        "BROKER | 1 | SET | max.connections | 0 | INVALID_REQUEST | no client could connect to undo it",
        "BROKER | 1 | SET | listener.name.plaintext.max.connections | 0 | INVALID_REQUEST | on all listeners",
        "BROKER | '' | SET | listener.name.plaintext.max.connections | 5 | INVALID_CONFIG | set it for each one",
        "BROKER | '' | SET | max.connections.per.ip | 0 | INVALID_REQUEST | allows no address to connect",
        "BROKER | '' | SET | max.connections.per.ip.overrides | a:b | INVALID_REQUEST | HOST:COUNT",
        "BROKER | '' | SET | max.connections.per.ip.overrides | 10.0.0.0/8:1 | INVALID_REQUEST | matches no client",
        "BROKER | 1 | SET | max.connections.per.ip.overrides | 10.0.1:1 | INVALID_REQUEST | matches no client",
        "BROKER | 1 | SET | max.connections.per.ip.overrides | 2001:db8::1 | INVALID_REQUEST | matches no client",
        "BROKER | '' | SET | listener.name.x.ssl.keystore.location | /k | INVALID_CONFIG | set it for each one",
        "BROKER | 1 | SET | listener.name.x.node.id | 7 | INVALID_CONFIG | is not a broker's key",
        "BROKER | 1 | SET | log.segment.bytes | none | INVALID_REQUEST | must be a number of bytes",
        "BROKER | 1 | SET | log.segment.byte | 1 | INVALID_CONFIG | did you mean log.segment.bytes?",
        "BROKER | 1 | SET | min.insync.replicas | 1 | INVALID_CONFIG | set it for all brokers, or for a topic",
        "BROKER | 1 | SET | unclean.leader.election.enable | true | INVALID_CONFIG | set it for all brokers",
        "TOPIC | t | SET | segment.bytes | 1 | INVALID_CONFIG | give another value, or leave the key out to have what the brokers' log.segment.bytes says.",
        "GROUP | g | SET | example.timeout | 1 | INVALID_CONFIG | did you mean example.timeout.ms?",
        "GROUP | g | SET | example.timeout.ms | 1000 | INVALID_CONFIG | from 45000 to 60000",
        "GROUP | g | SET | example.reset | soon | INVALID_CONFIG | one of latest",
        "CLIENT_METRICS | m | SET | interval.m | 1000 | INVALID_CONFIG | did you mean interval.ms?",
        "CLIENT_METRICS | m | SET | interval.ms | 99 | INVALID_CONFIG | from 100 to 3600000",
        "CLIENT_METRICS | m | SET | match | client_id=( | INVALID_CONFIG | REGULAR_EXPRESSION",
        "CLIENT_METRICS | m | SET | match | client=x | INVALID_CONFIG | client_software_name"})
    void changesThatCannotBeAreRefused(org.apache.kafka.common.config.ConfigResource.Type type, String name,
            OpType operation, String key, @Nullable String value, Errors error, String why) {
        AlterConfigsResource wanted = of(type, name);
        op(wanted, operation, key, value);
        assertRefused(decide(wanted), error, why);
    }

    @Test
    void anOperationThatIsNoneAndAKeyThatIsThereTwiceAreRefused() {
        AlterConfigsResource strange = of(TOPIC, "t");
        strange.configs().add(new AlterableConfig().setName("retention.ms").setConfigOperation((byte) 9)
                .setValue("1"));
        assertRefused(decide(strange), Errors.INVALID_REQUEST, "operation");
        AlterConfigsResource twice = of(TOPIC, "t");
        op(twice, SET, "retention.ms", "1");
        op(twice, DELETE, "retention.ms", null);
        assertRefused(decide(twice), Errors.INVALID_REQUEST, "more than once");
    }

    @Test
    void aSecretIsNotRepeatedInARefusal() {
        AlterConfigsResource wanted = of(BROKER, "1");
        op(wanted, SET, "ssl.keystore.password", "hunter2" + "x".repeat(40_000));
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(wanted);
        assertRefused(controllerResult, Errors.INVALID_CONFIG,
                "ssl.keystore.password would have 40007 characters");
        assertThat(controllerResult.response().responses().getFirst().errorMessage())
                .doesNotContain("hunter2");
    }

    @Test
    void aResourceIsAlteredAsAWholeOrNotAtAllAndTheOthersAreNotSpoilt() {
        AlterConfigsResource bad = of(TOPIC, "t");
        op(bad, SET, "retention.ms", "5");
        op(bad, SET, "segment.bytes", "1");
        AlterConfigsResource good = of(BROKER, "2");
        op(good, SET, "log.retention.ms", "5");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(bad, good);
        assertThat(controllerResult.response().responses())
                .extracting(AlterConfigsResourceResponse::errorCode)
                .containsExactly(Errors.INVALID_CONFIG.code(), Errors.NONE.code());
        ClusterImage after = ClusterImages.replayed(image, controllerResult.records());
        assertThat(after.configs().of(T)).isEqualTo(image.configs().of(T));
        assertThat(after.configs().of(ConfigResource.broker(2)).values()).hasSize(1);
    }

    @Test
    void aResourceThatIsThereTwiceIsRefusedWhateverItIsCalled() {
        AlterConfigsResource one = of(BROKER, "1");
        op(one, SET, "log.retention.ms", "5");
        AlterConfigsResource same = of(BROKER, "+01");
        op(same, SET, "log.retention.ms", "6");
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(one, same);
        assertThat(controllerResult.records()).isEmpty();
        assertThat(controllerResult.response().responses()).hasSize(2).allMatch(
                each -> each.errorCode() == Errors.INVALID_REQUEST.code());
    }

    @Test
    void valuesThatDoNotFitTogetherAreRefused() {
        AlterConfigsResource topic = of(TOPIC, "t");
        op(topic, SET, "min.compaction.lag.ms", "10");
        op(topic, SET, "max.compaction.lag.ms", "5");
        assertRefused(decide(topic), Errors.INVALID_CONFIG,
                "min.compaction.lag.ms is 10, but must be at most");
        AlterConfigsResource group = of(GROUP, "g");
        op(group, SET, "example.interval.ms", "10000");
        op(group, SET, "example.timeout.ms", "10000");
        assertRefused(
                decide(ClusterImages.context("group.example.min.timeout.ms=1000"), image, group),
                Errors.INVALID_CONFIG, "example.interval.ms is 10000, but must be below");
    }

    /** A newer node may have set it, and an operator must be able to delete it. */
    @Test
    void anUnknownKeyThatIsSetCanBeDeleted() {
        ClusterImage with = image
                .replay(Events.config(ConfigResourceType.TOPIC, "t", Map.of("from.later", "x")));
        AlterConfigsResource wanted = of(TOPIC, "t");
        op(wanted, DELETE, "from.later", null);
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = decide(with, wanted);
        assertDone(controllerResult);
        assertThat(
                ClusterImages.replayed(with, controllerResult.records()).configs().of(T).value("from.later"))
                .isNull();
    }

    @Test
    void validateOnlyChangesNothing() {
        AlterConfigsResource good = of(TOPIC, "t");
        op(good, SET, "retention.ms", "5");
        AlterConfigsResource bad = of(BROKER, "9");
        IncrementalAlterConfigsRequestData request = request(good, bad).setValidateOnly(true);
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = new IncrementalAlterConfigs()
                .decide(image, request, ClusterImages.context());
        assertThat(controllerResult.records()).isEmpty();
        assertThat(controllerResult.response().responses())
                .extracting(AlterConfigsResourceResponse::errorCode)
                .containsExactly(Errors.NONE.code(), Errors.BROKER_ID_NOT_REGISTERED.code());
    }

    @Test
    void changesBeyondTheSizeOfAnEntryAreRefused() {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        for (int i = 0; i < 200; i++) {
            AlterConfigsResource group = of(CLIENT_METRICS, "m" + i);
            op(group, SET, "metrics", "x".repeat(30_000));
            request.resources().add(group);
        }
        ControllerResult<IncrementalAlterConfigsResponseData> controllerResult = new IncrementalAlterConfigs()
                .decide(image, request, ClusterImages.context());
        assertThat(controllerResult.records()).hasSizeBetween(100, 199);
        assertThat(controllerResult.response().responses().getLast().errorCode())
                .isEqualTo(Errors.POLICY_VIOLATION.code());
        ClusterImages.replayed(image, controllerResult.records());
    }

    private static AlterConfigsResource of(org.apache.kafka.common.config.ConfigResource.Type type,
            String name) {
        return new AlterConfigsResource().setResourceType(type.id()).setResourceName(name);
    }

    private static void op(AlterConfigsResource resource, OpType operation, String key,
            @Nullable String value) {
        resource.configs().add(
                new AlterableConfig().setName(key).setConfigOperation(operation.id()).setValue(value));
    }

    private static IncrementalAlterConfigsRequestData request(AlterConfigsResource... resources) {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        for (AlterConfigsResource each : resources)
            request.resources().add(each);
        return request;
    }

    private ControllerResult<IncrementalAlterConfigsResponseData> decide(AlterConfigsResource... resources) {
        return decide(image, resources);
    }

    private static ControllerResult<IncrementalAlterConfigsResponseData> decide(ClusterImage image,
            AlterConfigsResource... resources) {
        return decide(ClusterImages.context(), image, resources);
    }

    private static ControllerResult<IncrementalAlterConfigsResponseData> decide(DecisionContext context,
            ClusterImage image, AlterConfigsResource... resources) {
        return new IncrementalAlterConfigs().decide(image, request(resources), context);
    }

    private static void assertDone(ControllerResult<IncrementalAlterConfigsResponseData> controllerResult) {
        assertThat(controllerResult.response().responses()).allSatisfy(each -> {
            assertThat(each.errorMessage()).isNull();
            assertThat(each.errorCode()).isZero();
        });
    }

    private static void assertRefused(ControllerResult<IncrementalAlterConfigsResponseData> controllerResult,
            Errors error, String why) {
        assertThat(controllerResult.records()).isEmpty();
        AlterConfigsResourceResponse answer = controllerResult.response().responses().getFirst();
        assertThat(answer.errorMessage()).contains(why);
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(error);
    }
}
