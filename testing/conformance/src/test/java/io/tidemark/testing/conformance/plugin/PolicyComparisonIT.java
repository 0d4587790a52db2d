package io.tidemark.testing.conformance.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.AlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what policies are asked. With {@code -Dplugins.kafka=true} the same jar and assertions run on Kafka. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PolicyComparisonIT {
    private static final String SETTINGS = """
            create.topic.policy.class.name=%1$s
            alter.config.policy.class.name=%1$s
            num.partitions=2
            """.formatted(SamplePolicy.class.getName());
    private static final Map<String, String> CONFIGS = Map.of("retention.ms", "1000", "retention.bytes", "5",
            "cleanup.policy", "delete");

    private ServerCluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = Boolean.getBoolean("plugins.kafka") ? SampleJar.withKafka(directory, SETTINGS)
                : SampleJar.onClassPath(directory, SETTINGS);
        cluster.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
        admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1).configs(CONFIGS))).all().get();
    }

    @AfterAll
    void stop() throws Exception {
        admin.close();
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachValidTopicIsCheckedWithItsDefaultsOrItsAssignment(boolean validateOnly) throws Exception {
        Map<String, KafkaFuture<Void>> results = admin.createTopics(List.of(
                new NewTopic("a7", Optional.empty(), Optional.empty()),
                new NewTopic("wide", 7, (short) 1).configs(Map.of("retention.ms", "5")),
                new NewTopic("brief", 1, (short) 1).configs(Map.of("retention.ms", "7")),
                new NewTopic("b7", Map.of(0, List.of(1), 1, List.of(1))), new NewTopic("c7", 1, (short) 3),
                new NewTopic("fine-" + validateOnly, 3, (short) 1)),
                new CreateTopicsOptions().validateOnly(validateOnly)).values();

        assertRefused(Objects.requireNonNull(results.get("a7")), "a7 2 1 null {}");
        assertRefused(Objects.requireNonNull(results.get("wide")), "wide 7 1 null {retention.ms=5}");
        assertRefused(Objects.requireNonNull(results.get("brief")), "TOPIC brief {retention.ms=7}");
        assertRefused(Objects.requireNonNull(results.get("b7")), "b7 null null {0=[1], 1=[1]} {}");
        assertThatThrownBy(Objects.requireNonNull(results.get("c7"))::get)
                .hasCauseInstanceOf(InvalidReplicationFactorException.class);
        Objects.requireNonNull(results.get("fine-" + validateOnly)).get();
        assertThat(admin.listTopics().names().get()).doesNotContain("a7", "b7", "fine-true");
    }

    @Test
    void automaticCreationIsChecked() throws Exception {
        try (RawKafkaClient client = new RawKafkaClient(cluster.clientAddress(1), 30_000)) {
            client.call(ApiKeys.METADATA, (short) 9, new MetadataRequestData().setAllowAutoTopicCreation(true)
                    .setTopics(Stream.of("auto7", "auto")
                            .map(each -> new MetadataRequestTopic().setName(each)).toList()));
        }
        Polling polling = new Polling();
        while (!admin.listTopics().names().get().contains("auto"))
            polling.pause();
        assertThat(admin.listTopics().names().get()).doesNotContain("auto7");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIncrementalChangeIsCheckedWithTheValuesThatChange(boolean validateOnly) {
        assertRefused(
                alter(ConfigResource.Type.TOPIC, "orders", validateOnly,
                        op(OpType.SET, "retention.ms", "1000"),
                        op(OpType.SET, "flush.ms", "7"),
                        op(OpType.DELETE, "retention.bytes", ""), op(OpType.DELETE, "segment.ms", ""),
                        op(OpType.APPEND, "cleanup.policy", "compact")),
                "TOPIC orders {cleanup.policy=delete,compact, flush.ms=7, retention.bytes=null}");
        assertRefused(
                alter(ConfigResource.Type.GROUP, "g7", validateOnly,
                        op(OpType.DELETE, "consumer.session.timeout.ms", "")),
                "GROUP g7 {}");
    }

    @Test
    void aBrokersChangeIsCheckedWithAllItsKeys() throws Exception {
        AlterConfigOp same = op(OpType.SET, "log.retention.ms", "900000");
        alter(ConfigResource.Type.BROKER, "1", false, same).get();
        assertRefused(
                alter(ConfigResource.Type.BROKER, "1", false, same, op(OpType.SET, "max.connections", "700"),
                        op(OpType.DELETE, "log.roll.ms", "")),
                "BROKER 1 {log.retention.ms=900000, log.roll.ms=null, max.connections=700}");
    }

    @Test
    void aReplacementIsCheckedWithoutTheKeysThatItOmits() throws Exception {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName("orders");
        resource.configs().add(new AlterableConfig().setName("retention.ms").setValue("1000"));
        resource.configs().add(new AlterableConfig().setName("flush.ms").setValue("7"));
        AlterConfigsRequestData request = new AlterConfigsRequestData();
        request.resources().add(resource);
        try (RawKafkaClient client = new RawKafkaClient(cluster.clientAddress(1), 30_000)) {
            AlterConfigsResponseData response = client.call(ApiKeys.ALTER_CONFIGS, (short) 2, request);
            assertThat(response.responses().getFirst().errorMessage()).isEqualTo("TOPIC orders {flush.ms=7}");
        }
    }

    private KafkaFuture<Void> alter(ConfigResource.Type type, String name, boolean validateOnly,
            AlterConfigOp... operations) {
        return admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(operations)),
                new AlterConfigsOptions().validateOnly(validateOnly)).all();
    }

    private static AlterConfigOp op(OpType type, String key, String value) {
        return new AlterConfigOp(new ConfigEntry(key, value), type);
    }

    private static void assertRefused(KafkaFuture<Void> result, String input) {
        assertThatThrownBy(result::get).cause().isInstanceOf(PolicyViolationException.class)
                .hasMessage(input);
    }
}
