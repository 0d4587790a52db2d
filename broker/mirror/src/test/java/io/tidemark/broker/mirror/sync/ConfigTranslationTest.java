package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigTranslationTest {
    private static final byte OF_TOPIC = 1;
    private static final byte OF_BROKER = 4;
    private static final byte BUILT_IN = 5;

    private final Map<String, DescribeConfigsResourceResult> source = new TreeMap<>();
    private final Map<String, String> omitted = new TreeMap<>();

    @BeforeEach
    void reportDefaults() {
        report("retention.ms", "604800000", BUILT_IN);
        report("cleanup.policy", "delete", BUILT_IN);
    }

    private void report(String key, String value, byte origin) {
        source.put(key,
                new DescribeConfigsResourceResult().setName(key).setValue(value).setConfigSource(origin));
    }

    private List<String> changes(Map<String, String> own) {
        TopicConfig defaults = new TopicDefaults(NodeConfigs.of(), Map.of(), Map.of()).forTopic(Map.of());
        return new ConfigTranslation(defaults, own, 3, omitted::put)
                .changes(List.copyOf(source.values()))
                .stream().map(each -> each.getKey() + (each.hasValue() ? "=" + each.getValue() : " removed"))
                .toList();
    }

    @Test
    void deletionProtectionIsNeitherCopiedNorRemoved() {
        report("deletion.protection.enable", "true", OF_TOPIC);
        assertThat(changes(Map.of())).isEmpty();
        report("deletion.protection.enable", "false", BUILT_IN);
        assertThat(changes(Map.of("deletion.protection.enable", "true"))).isEmpty();
    }

    @Test
    void aDifferentDefaultOfTheSourceIsSetOnce() {
        assertThat(changes(Map.of())).isEmpty();
        report("retention.ms", "-1", OF_BROKER);
        assertThat(changes(Map.of())).containsExactly("retention.ms=-1");
        assertThat(changes(Map.of("retention.ms", "-1"))).isEmpty();
    }

    @Test
    void aCopySyncsUnlessItsTopicHasOptedOut() {
        report("flush.messages", Long.toString(Long.MAX_VALUE), BUILT_IN);
        assertThat(changes(Map.of())).isEmpty();
        report("flush.messages", "1000", OF_TOPIC);
        assertThat(changes(Map.of())).containsExactly("flush.messages=1000");
    }

    @Test
    void theSettingsOfWritesAreCopiedAndASourceWithoutThemLeavesThoseOfTheCopy() {
        assertThat(changes(Map.of("min.acks", "all", "leader.failover.delay.ms", "7000"))).isEmpty();
        report("min.acks", "all", OF_TOPIC);
        report("leader.failover.delay.ms", "7000", OF_TOPIC);
        assertThat(changes(Map.of())).containsExactly("leader.failover.delay.ms=7000", "min.acks=all");
        assertThat(omitted).isEmpty();
    }

    @Test
    void aTopicsOwnValuesAreSetAndRemoved() {
        report("cleanup.policy", "delete", OF_TOPIC);
        assertThat(changes(Map.of("retention.ms", "5"))).containsExactly("cleanup.policy=delete",
                "retention.ms removed");
    }

    @Test
    void whatCannotBeCopiedIsListedUnlessItIsBuiltIn() {
        report("remote.storage.enable", "true", OF_TOPIC);
        report("segment.bytes", "100", OF_TOPIC);
        report("vendor.key", "1", OF_BROKER);
        report("message.downconversion.enable", "true", BUILT_IN);
        report("leader.replication.throttled.replicas", "", BUILT_IN);
        assertThat(changes(Map.of("leader.replication.throttled.replicas", "*"))).isEmpty();
        assertThat(omitted).containsOnlyKeys("remote.storage.enable", "segment.bytes", "vendor.key");
        assertThat(omitted.get("remote.storage.enable")).contains("need room for the remote records");
    }

    @ParameterizedTest
    @CsvSource({"1,0,1", "2,0,0", "3,1,0", "4,0,1"})
    void minInsyncReplicasStaysBetweenTheDefaultAndTheReplicas(String value, int changed, int listed) {
        report("min.insync.replicas", value, OF_BROKER);
        assertThat(changes(Map.of())).hasSize(changed);
        assertThat(omitted).hasSize(listed);
    }

    @Test
    void theOldLimitOfTimestampsSetsBothNewOnes() {
        report("message.timestamp.difference.max.ms", "9", OF_TOPIC);
        assertThat(changes(Map.of())).containsExactly("message.timestamp.before.max.ms=9",
                "message.timestamp.after.max.ms=9");
    }

    @Test
    void noDefaultReplacesAnUnknownRetention() {
        report("retention.ms", "-5", OF_BROKER);
        assertThatThrownBy(() -> changes(Map.of())).hasMessageContaining("retention.ms=-5");
        source.remove("retention.ms");
        assertThatThrownBy(() -> changes(Map.of())).hasMessageContaining("does not report");
    }
}
