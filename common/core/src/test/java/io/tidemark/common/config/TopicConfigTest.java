package io.tidemark.common.config;

import static io.tidemark.common.config.key.TopicKeys.MIN_INSYNC_REPLICAS;
import static io.tidemark.common.config.key.TopicKeys.RETENTION_MS;
import static io.tidemark.common.config.key.TopicKeys.SEGMENT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.QuorumKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicConfigTest {
    @Test
    void theTopicCountsBeforeTheBrokerBeforeTheClusterBeforeTheFileBeforeTheDefault() {
        NodeConfig node = NodeConfigs.of("log.segment.bytes=2MiB");
        Map<String, String> cluster = Map.of("log.segment.bytes", "3145728");
        Map<String, String> broker = Map.of("log.segment.bytes", "4MiB");
        Map<String, String> topic = Map.of("segment.bytes", "5MiB");
        assertSegment(new TopicDefaults(NodeConfigs.of(""), Map.of(), Map.of()), Map.of(), 1 << 30,
                ConfigSource.DEFAULT_CONFIG);
        assertSegment(new TopicDefaults(node, Map.of(), Map.of()), Map.of(), 2 << 20,
                ConfigSource.STATIC_BROKER_CONFIG);
        assertSegment(new TopicDefaults(node, Map.of(), cluster), Map.of(), 3 << 20,
                ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
        assertSegment(new TopicDefaults(node, broker, cluster), Map.of(), 4 << 20,
                ConfigSource.DYNAMIC_BROKER_CONFIG);
        assertSegment(new TopicDefaults(node, broker, cluster), topic, 5 << 20, ConfigSource.TOPIC_CONFIG);
        assertThat(new TopicDefaults(node, broker, cluster).forTopic(topic).synonyms(SEGMENT_BYTES))
                .containsExactly(
                        origin(ConfigSource.TOPIC_CONFIG, "segment.bytes", 5 << 20),
                        origin(ConfigSource.DYNAMIC_BROKER_CONFIG, "log.segment.bytes",
                                4 << 20),
                        origin(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
                                "log.segment.bytes", 3 << 20),
                        origin(ConfigSource.STATIC_BROKER_CONFIG, "log.segment.bytes",
                                2 << 20),
                        origin(ConfigSource.DEFAULT_CONFIG, "log.segment.bytes", 1 << 30));
    }

    private static TopicConfig.Synonym<Integer> origin(ConfigSource source, String name, int bytes) {
        return new TopicConfig.Synonym<>(source, name, bytes, Optional.of(Integer.toString(bytes)));
    }

    private static void assertSegment(TopicDefaults defaults, Map<String, String> topic, int bytes,
            ConfigSource source) {
        assertThat(defaults.forTopic(topic).get(SEGMENT_BYTES)).isEqualTo(bytes);
        assertThat(defaults.forTopic(topic).source(SEGMENT_BYTES)).isEqualTo(source);
    }

    @Test
    void hoursInTheFileAreTheTopicsMilliseconds() {
        TopicConfig topic = new TopicDefaults(NodeConfigs.of("log.retention.hours=2"), Map.of(), Map.of())
                .forTopic(Map.of());
        assertThat(topic.get(RETENTION_MS)).isEqualTo(7_200_000);
        assertThat(topic.synonyms(RETENTION_MS).getFirst()).isEqualTo(
                new TopicConfig.Synonym<>(ConfigSource.STATIC_BROKER_CONFIG, "log.retention.hours",
                        7_200_000L, Optional.of("2")));
        assertThat(topic.synonyms(RETENTION_MS).getLast()).isEqualTo(
                new TopicConfig.Synonym<>(ConfigSource.DEFAULT_CONFIG, "log.retention.hours",
                        604_800_000L, Optional.of("168")));
    }

    @ParameterizedTest
    @CsvSource({"1,1", "2,1", "3,2", "4,2", "5,3", "7,4"})
    void halfOfTheReplicasMustBeInSyncUnlessSomebodySaysOtherwise(int replicas, int minInsync) {
        TopicDefaults defaults = new TopicDefaults(NodeConfigs.of(""), Map.of(), Map.of());
        assertThat(defaults.forTopic(Map.of()).minInsyncReplicas(replicas)).isEqualTo(minInsync);
        assertThat(defaults.forTopic(Map.of("min.insync.replicas", "3")).minInsyncReplicas(replicas))
                .isEqualTo(3);
        TopicDefaults ofCluster = new TopicDefaults(NodeConfigs.of(""), Map.of(),
                Map.of("min.insync.replicas", "1"));
        assertThat(ofCluster.forTopic(Map.of()).minInsyncReplicas(replicas)).isEqualTo(1);
        assertThat(ofCluster.forTopic(Map.of()).source(MIN_INSYNC_REPLICAS)).isEqualTo(
                ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    }

    /** KIP-966: the controllers use the value to decide which replicas have all acknowledged records. */
    @Test
    void neitherAFileNorOneBrokersValueSaysHowManyMustBeInSync() {
        Map<String, String> one = Map.of("min.insync.replicas", "1");
        TopicDefaults defaults = new TopicDefaults(NodeConfigs.of("min.insync.replicas=1"), one, Map.of());
        assertThat(defaults.forTopic(Map.of()).minInsyncReplicas(3)).isEqualTo(2);
        assertThat(defaults.forTopic(Map.of()).synonyms(MIN_INSYNC_REPLICAS)).hasSize(1);
        assertThat(ConfigSynonyms.ofBroker(ReplicationKeys.MIN_INSYNC_REPLICAS,
                NodeConfigs.of("min.insync.replicas=1"),
                one,
                Map.of())).hasSize(1);
    }

    @Test
    void aDefaultThatFollowsFromTheFileIsToldAsItHolds() {
        NodeConfig node = NodeConfigs.of("""
                listeners=PLAINTEXT://localhost:7001,CONTROLLER://localhost:7002
                broker.session.timeout.ms=600
                """);
        assertThat(ConfigSynonyms.ofBroker(QuorumKeys.BROKER_HEARTBEAT_INTERVAL_MS, node, Map.of(), Map.of()))
                .containsExactly(origin(ConfigSource.DEFAULT_CONFIG, "broker.heartbeat.interval.ms", 200));
        assertThat(
                ConfigSynonyms.ofBroker(ListenerKeys.LISTENERS, node, Map.of(), Map.of()).getLast().value())
                .containsExactly("PLAINTEXT://127.0.0.1:9092", "CONTROLLER://:9093");
    }

    @Test
    void topicsThatSayNothingShareOneConfig() {
        TopicDefaults defaults = new TopicDefaults(NodeConfigs.of(""), Map.of(), Map.of());
        assertThat(defaults.forTopic(Map.of())).isSameAs(defaults.forTopic(Map.of()));
    }

    @Test
    void aStoredValueThatCannotBeReadGivesWayToTheNextLayer() {
        TopicDefaults defaults = new TopicDefaults(NodeConfigs.of(""), Map.of("log.segment.bytes", "junk"),
                Map.of("log.segment.bytes", "2MiB"));
        TopicConfig topic = defaults.forTopic(Map.of("segment.bytes", "7", "from.a.newer.node", "x"));
        assertThat(topic.get(SEGMENT_BYTES)).isEqualTo(2 << 20);
        assertThat(topic.source(SEGMENT_BYTES)).isEqualTo(ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);
    }

    @Test
    void whatATopicIsToBeGivenIsCheckedWithASentenceEach() {
        assertThat(problems(Map.of("retention.ms", "7d", "cleanup.policy", "compact,delete")))
                .isEmpty();
        assertThat(problems(Map.of("retention.ms", "-2", "segment.byte", "1",
                "leader.replication.throttled.replicas", "1:x"))).satisfiesExactlyInAnyOrder(
                        p -> assertThat(p)
                                .startsWith("retention.ms is \"-2\", but must be a number of milliseconds"),
                        p -> assertThat(p).isEqualTo(
                                "\"segment.byte\" is not a topic's key: did you mean segment.bytes?"),
                        p -> assertThat(p)
                                .contains("a list of PARTITION:BROKER (with commas), or * for all"));
    }

    /** All problems with the requested configs of a topic, one sentence each. */
    private static List<String> problems(Map<String, String> texts) {
        List<String> problems = new ArrayList<>();
        texts.forEach((name, text) -> DynamicConfigKeys.TOPIC.find(name).ifPresentOrElse(key -> {
            if (key.parse(text) instanceof Parsed.Bad<?> bad)
                problems.add(bad.inRequest());
        }, () -> problems.add(DynamicConfigKeys.TOPIC.unknownKeyMessage(name))));
        return problems;
    }
}
