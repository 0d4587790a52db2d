package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SettingFindingsTest {
    private static ConfigEntry entry(String name, @Nullable String value, ConfigEntry.ConfigSource source) {
        return new ConfigEntry(name, value, source, name.endsWith("passphrase"), true, List.of(),
                ConfigEntry.ConfigType.STRING, null);
    }

    private static ConfigEntry set(String name, @Nullable String value) {
        return entry(name, value, ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
    }

    private static ConfigEntry unset(String name, @Nullable String value) {
        return entry(name, value, ConfigEntry.ConfigSource.DEFAULT_CONFIG);
    }

    private static ObservedNode broker(int id, ConfigEntry... entries) {
        return new ObservedNode(id, "", "", false,
                new NodeStatusResult.NotAnswered(NodeStatusResult.Reason.TIMED_OUT, ""), List.of(),
                Stream.of(entries).collect(Collectors.toMap(ConfigEntry::name, each -> each)));
    }

    @Test
    void whatANewBrokerLacksIsNamedWithoutMakingTheClusterUnhealthy() {
        ConfigEntry[] usual = {set("backup.url", "s3://b"), set("backup.passphrase", null),
            set("num.partitions", "1")};

        List<HealthFinding> findings = SettingFindings.of(List.of(broker(1, usual), broker(2, usual),
                broker(4,
                        unset("backup.url", null), unset("backup.passphrase", null),
                        unset("num.partitions", "1"))));

        assertThat(findings).singleElement().extracting(HealthFinding::text).asString().contains(
                "should be equal: backup.passphrase, backup.url.",
                "backup.passphrase is set on brokers 1 and 2, not set on broker 4.",
                "backup.url is s3://b on brokers 1 and 2, not set on broker 4.");
        assertThat(HealthFinding.isWell(findings)).isTrue();
    }

    @Test
    void otherDefaultsUnknownKeysAndKeysWithoutEffectAreNoDifference() {
        assertThat(SettingFindings.of(List.of(
                broker(1, unset("min.acks", "0"), set("queued.max.requests", "1")),
                broker(2, unset("min.acks", "all"), set("queued.max.requests", "2"),
                        set("backup.url", "s3://b")),
                broker(3)))).isEmpty();
    }
}
