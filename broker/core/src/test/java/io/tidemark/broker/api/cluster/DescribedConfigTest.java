package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.system.OsDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expects what Kafka returns for a broker with the same file. */
class DescribedConfigTest {
    private static final String FILE = """
            node.id=7
            listeners=PLAINTEXT://h:9092,CONTROLLER://h:9093
            log.dir=/tmp/a
            log.retention.hours=24
            log.roll.ms=1000
            log.roll.hours=5
            log.flush.scheduler.interval.ms=7000
            listener.name.plaintext.max.connections=500
            """;

    @TempDir
    private Path root;

    private NodeConfig node;

    @BeforeEach
    void load() throws Exception {
        node = new ConfigLoader(OsDisk.INSTANCE, root).load(Files.writeString(root.resolve("f"), FILE))
                .config();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "null", value = {
        "broker.id | 7 | STATIC_BROKER_CONFIG", "node.id | 7 | STATIC_BROKER_CONFIG",
        "log.retention.hours | 24 | STATIC_BROKER_CONFIG", "log.retention.minutes | null | DEFAULT_CONFIG",
        "log.retention.ms | null | DEFAULT_CONFIG", "log.roll.ms | 1000 | STATIC_BROKER_CONFIG",
        "log.roll.jitter.ms | null | DEFAULT_CONFIG", "log.flush.interval.ms | null | DEFAULT_CONFIG",
        "log.dir | /tmp/a | STATIC_BROKER_CONFIG", "log.dirs | null | DEFAULT_CONFIG",
        "advertised.listeners | null | DEFAULT_CONFIG", "metadata.log.dir | null | DEFAULT_CONFIG",
        "ssl.keystore.password | null | DEFAULT_CONFIG", "log.segment.bytes | 1073741824 | DEFAULT_CONFIG"})
    void valuesOfTheFileAreReturned(String name, String value, ConfigSource source) {
        DescribeConfigsResourceResult result = broker(name, Map.of());
        assertThat(result.value()).isEqualTo(value);
        assertThat(result.configSource()).isEqualTo(source.id());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "log.retention.ms | ''",
        "log.retention.hours | log.retention.hours=24:4, log.retention.hours=168:5",
        "log.roll.ms | log.roll.ms=1000:4, log.roll.hours=5:4, log.roll.hours=168:5",
        "ssl.keystore.password | ''", "metadata.log.dir | ''",
        "max.connections | max.connections=2147483647:5"})
    void synonymsHaveValuesInTheirOwnUnits(String name, String synonyms) {
        assertThat(synonyms(broker(name, Map.of()))).isEqualTo(synonyms);
    }

    @Test
    void dynamicConfigOverridesTheFile() {
        DescribeConfigsResourceResult result = broker("log.retention.ms", Map.of("log.retention.ms", "5"));
        assertThat(result.value()).isEqualTo("5");
        assertThat(synonyms(result))
                .isEqualTo("log.retention.ms=5:2, log.retention.hours=24:4, log.retention.hours=168:5");
    }

    @Test
    void configOfOneListenerIsListedSeparately() {
        String name = "listener.name.plaintext.max.connections";
        assertThat(synonyms(DescribedConfig
                .ofListener(name, key(DynamicConfigKeys.BROKER, name), node,
                        Map.of("listener.name.PLAINTEXT.max.connections", "3"), Map.of())
                .toResult(true, false)))
                .isEqualTo("listener.name.PLAINTEXT.max.connections=3:2, " + name
                        + "=500:4, max.connections=2147483647:5");
    }

    @Test
    void topicInheritsRetentionHoursInMilliseconds() {
        DescribeConfigsResourceResult result = DescribedConfig
                .ofTopic(key(DynamicConfigKeys.TOPIC, "retention.ms"),
                        new TopicDefaults(node, Map.of(), Map.of()).forTopic(Map.of()), 1)
                .toResult(true, false);
        assertThat(result.value()).isEqualTo("86400000");
        assertThat(synonyms(result)).isEqualTo("log.retention.hours=24:4");
    }

    @Test
    void documentationMentionsConfigsWithoutEffect() {
        assertThat(DescribedConfig
                .ofBroker(key(DynamicConfigKeys.BROKER, "num.io.threads"), node, Map.of(), Map.of())
                .toResult(false, true).documentation()).endsWith("without effect.");
    }

    private DescribeConfigsResourceResult broker(String name, Map<String, String> atRunTime) {
        return DescribedConfig.ofBroker(key(DynamicConfigKeys.BROKER, name), node, atRunTime, Map.of())
                .toResult(true, false);
    }

    private static ConfigKey<?> key(DynamicConfigKeys keys, String name) {
        return keys.find(name).orElseThrow();
    }

    private static String synonyms(DescribeConfigsResourceResult result) {
        return result.synonyms().stream().map(each -> each.name() + "=" + each.value() + ":" + each.source())
                .collect(Collectors.joining(", "));
    }

    @Test
    void theDefaultReplicationFactorIsOneWithWhichATopicCanBeCreatedUnlessItIsSet() {
        assertThat(DescribedConfig.ofDefaultFactor(NodeConfigs.of(), 1).value()).contains("1");
        assertThat(DescribedConfig.ofDefaultFactor(NodeConfigs.of(), 5).value()).contains("3");
        assertThat(DescribedConfig.ofDefaultFactor(NodeConfigs.of("default.replication.factor=2"), 1).value())
                .contains("2");
    }
}
