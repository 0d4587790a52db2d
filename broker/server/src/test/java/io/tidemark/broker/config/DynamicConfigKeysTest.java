package io.tidemark.broker.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.share.ShareKeys;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.NodeKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DynamicConfigKeysTest {
    private final NodeConfig defaults = NodeConfigs.of();

    /** The expected values are those of Kafka's GroupConfig and ClientMetricsConfigs, but for changed defaults, KIP-1395's, and two of our own. */
    @Test
    void groupsAndSubscriptionsHaveKafkasKeysAndDefaults() {
        Map<String, String> ours = new HashMap<>();
        DynamicConfigKeys.GROUP.all().forEach(key -> ours.put(key.name(), defaultText(key)));
        DynamicConfigKeys.CLIENT_METRICS.all().forEach(key -> ours.put(key.name(), defaultText(key)));
        assertThat(ours).isEqualTo(Map.ofEntries(Map.entry("consumer.assignment.interval.ms", "0"),
                Map.entry("consumer.assignor.offload.enable", "true"),
                Map.entry("consumer.heartbeat.interval.ms", "5000"),
                Map.entry("consumer.session.timeout.ms", "45000"),
                Map.entry("errors.deadletterqueue.copy.record.enable", "true"),
                Map.entry("errors.deadletterqueue.topic.name", "(automatic)"),
                Map.entry("share.assignment.interval.ms", "0"),
                Map.entry("share.assignor.offload.enable", "true"),
                Map.entry("share.auto.offset.reset", "earliest"),
                Map.entry("share.delivery.count.limit", "5"),
                Map.entry("share.heartbeat.interval.ms", "5000"),
                Map.entry("share.isolation.level", "read_committed"),
                Map.entry("share.ordering", "none"),
                Map.entry("share.partition.max.backoff.records", "10000"),
                Map.entry("share.partition.max.record.locks", "2000"),
                Map.entry("share.record.lock.duration.ms", "30000"),
                Map.entry("share.renew.acknowledge.enable", "true"),
                Map.entry("share.release.backoff.mode", "exponential"),
                Map.entry("share.release.backoff.ms", "2000"),
                Map.entry("share.release.backoff.max.ms", "60000"),
                Map.entry("share.session.timeout.ms", "45000"),
                Map.entry("streams.acceptable.recovery.lag", "10000"),
                Map.entry("streams.assignment.interval.ms", "1000"),
                Map.entry("streams.assignor.name", "sticky"),
                Map.entry("streams.assignor.offload.enable", "true"),
                Map.entry("streams.heartbeat.interval.ms", "5000"),
                Map.entry("streams.initial.rebalance.delay.ms", "3000"),
                Map.entry("streams.num.standby.replicas", "0"),
                Map.entry("streams.num.warmup.replicas", "2"),
                Map.entry("streams.rack.aware.assignment.tags", ""),
                Map.entry("streams.session.timeout.ms", "45000"),
                Map.entry("streams.task.offset.interval.ms", "60000"), Map.entry("interval.ms", "300000"),
                Map.entry("match", ""), Map.entry("metrics", "")));
    }

    private <T> String defaultText(ConfigKey<T> key) {
        return key.print(defaults.get(key));
    }

    @ParameterizedTest
    @CsvSource({"BROKER, log.retention.ms, true", "CLUSTER_DEFAULT, log.retention.ms, true",
        "BROKER, ssl.client.auth, true", "CLUSTER_DEFAULT, ssl.client.auth, false",
        "BROKER, ssl.keystore.location, false", "BROKER, listeners, false",
        "BROKER, num.partitions, false", "CLUSTER_DEFAULT, num.partitions, false",
        "BROKER, leader.replication.throttled.rate, true",
        "CLUSTER_DEFAULT, follower.replication.throttled.rate, true", "TOPIC, retention.ms, true",
        "BROKER, errors.deadletterqueue.topic.name.prefix, true",
        "CLUSTER_DEFAULT, errors.deadletterqueue.auto.create.topics.enable, true",
        "GROUP, share.isolation.level, true", "CLIENT_METRICS, match, true"})
    void whatIsFixedIsSaid(DynamicConfigKeys keys, String name, boolean mayBeSet) {
        assertThat(keys.find(name)).isPresent();
        assertThat(keys.notDynamicReason(name, keys.find(name).orElseThrow()).isEmpty()).isEqualTo(mayBeSet);
    }

    @Test
    void aBrokersKeyMayNameAListenerAndAWayToLogIn() {
        assertThat(DynamicConfigKeys.BROKER.find("listener.name.internal.ssl.keystore.location"))
                .isEqualTo(NodeKeys.find("ssl.keystore.location"));
        assertThat(DynamicConfigKeys.BROKER.find("listener.name.internal.scram-sha-256.sasl.jaas.config"))
                .isEqualTo(NodeKeys.find("sasl.jaas.config"));
        assertThat(DynamicConfigKeys.problem("listener.name.internal.max.connections", key("max.connections"),
                "x"))
                .hasValueSatisfying(
                        problem -> assertThat(problem)
                                .startsWith("listener.name.internal.max.connections is"));
    }

    private static ConfigKey<?> key(String name) {
        return DynamicConfigKeys.BROKER.find(name).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener.name.", "listener.name.x", "listener.name.x.", "listener.name..node.id",
        "listener.name.x.node.id", "listener.name.x.y.z", "", "retention.ms"})
    void whatIsNoBrokersKeyIsNotFound(String name) {
        assertThat(DynamicConfigKeys.BROKER.find(name)).isEmpty();
        assertThat(DynamicConfigKeys.CLUSTER_DEFAULT.find(name)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "earliest", "by_duration:PT1H", "by_duration:P1DT2H",
        "by_duration:PT0S"})
    void aShareGroupMayBeginThere(String value) {
        assertThat(resetProblem(value)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "none", "Latest", "by_duration", "by_duration:", "by_duration:-PT1H",
        "by_duration:1h"})
    void aShareGroupMayNotBeginThere(String value) {
        assertThat(resetProblem(value)).isPresent();
    }

    private static Optional<String> resetProblem(String value) {
        return DynamicConfigKeys.problem("share.auto.offset.reset", ShareKeys.SHARE_AUTO_OFFSET_RESET,
                value);
    }
}
