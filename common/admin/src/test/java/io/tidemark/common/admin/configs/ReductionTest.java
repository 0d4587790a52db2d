package io.tidemark.common.admin.configs;

import static io.tidemark.common.admin.configs.Reduction.NO_LIMIT;
import static org.apache.kafka.clients.admin.ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG;
import static org.apache.kafka.clients.admin.ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
import static org.apache.kafka.clients.admin.ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.configs.Reduction.Compaction;
import io.tidemark.common.admin.configs.Reduction.Expiry;
import io.tidemark.common.admin.configs.Reduction.LocalExpiry;
import io.tidemark.common.admin.configs.Reduction.RemoteRemoval;
import io.tidemark.common.admin.configs.Reduction.TombstoneExpiry;
import io.tidemark.common.admin.configs.Reduction.UncleanElection;
import io.tidemark.common.config.key.TopicKeys;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReductionTest {
    private static final long WEEK_MS = 604_800_000;
    private static final SettingLayers DEFAULTS = SettingLayers
            .of(new Config(List.of(new ConfigEntry("log.retention.hours", "168"))));

    private static Map<String, String> values(String settings) {
        return Stream.of(settings.split(" ", -1)).filter(each -> !each.isEmpty())
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    }

    private static SettingLayers topic(String settings) {
        return DEFAULTS.with(DYNAMIC_TOPIC_CONFIG, values(settings), List.of());
    }

    private static List<Reduction> setting(String change, String ofTopic) {
        return Reduction.between(topic(ofTopic),
                topic(ofTopic).with(DYNAMIC_TOPIC_CONFIG, values(change), List.of()));
    }

    private static List<Reduction> settingForAll(String change, SettingLayers broker, String ofTopic) {
        SettingLayers after = broker.with(DYNAMIC_DEFAULT_BROKER_CONFIG, values(change), List.of());
        List<Reduction> found = Reduction.between(topic(ofTopic).above(broker), topic(ofTopic).above(after));
        assertThat(found.isEmpty() || Reduction.isPossible(broker, after)).isTrue();
        return found;
    }

    @Test
    void onlyALowerRetentionOfATopicThatDeletesKeepsLess() {
        assertThat(setting("retention.ms=30", "")).containsExactly(new Expiry(30, NO_LIMIT));
        assertThat(setting("retention.bytes=0", "")).containsExactly(new Expiry(NO_LIMIT, 0));
        assertThat(setting("retention.ms=30d", "retention.ms=-1"))
                .containsExactly(new Expiry(30 * 86_400_000L, NO_LIMIT));
        assertThat(setting("retention.ms=30d", "")).isEmpty();
        assertThat(setting("retention.ms=-1", "")).isEmpty();
        assertThat(setting("retention.ms=30", "cleanup.policy=compact")).isEmpty();
    }

    @Test
    void theDefaultCanBeLowerThanATopicsOwnValue() {
        SettingLayers forEver = topic("retention.ms=-1");
        assertThat(Reduction.between(forEver,
                forEver.with(DYNAMIC_TOPIC_CONFIG, Map.of(), List.of("retention.ms"))))
                .containsExactly(new Expiry(WEEK_MS, NO_LIMIT));
        assertThat(SettingLayers.of(new Config(List.of(new ConfigEntry("log.retention.hours", "2"),
                new ConfigEntry("log.retention.minutes", "3")))).find(TopicKeys.RETENTION_MS))
                .contains(180_000L);
    }

    @Test
    void aFurtherPolicyAppliesItsLimits() {
        assertThat(setting("cleanup.policy=compact,delete", "cleanup.policy=compact"))
                .containsExactly(new Expiry(WEEK_MS, NO_LIMIT));
        assertThat(setting("cleanup.policy=compact", "")).containsExactly(new Compaction(0));
        assertThat(setting("cleanup.policy=", "")).isEmpty();
        assertThat(setting("min.compaction.lag.ms=5 delete.retention.ms=7",
                "cleanup.policy=compact min.compaction.lag.ms=9"))
                .containsExactly(new Compaction(5), new TombstoneExpiry(7));
    }

    @Test
    void agesByTimestampsAloneAndUncleanElectionsKeepLess() {
        assertThat(setting("retention.from.arrival.enable=false", ""))
                .containsExactly(new Expiry(WEEK_MS, NO_LIMIT));
        assertThat(setting("retention.from.arrival.enable=false", "cleanup.policy=compact")).isEmpty();
        assertThat(setting("unclean.leader.election.enable=true", "")).containsExactly(new UncleanElection());
    }

    @Test
    void localRetentionMattersOnlyWithRemoteStorage() {
        assertThat(setting("local.retention.ms=30", "")).isEmpty();
        assertThat(setting("local.retention.ms=30", "remote.storage.enable=true"))
                .containsExactly(new LocalExpiry(30, NO_LIMIT, false));
        assertThat(setting("remote.storage.enable=false", "remote.storage.enable=true"))
                .containsExactly(new RemoteRemoval());
        assertThat(settingForAll("remote.log.backlog.policy=delete", DEFAULTS,
                "remote.storage.enable=true local.retention.ms=30"))
                .containsExactly(new LocalExpiry(30, NO_LIMIT, true));
    }

    @Test
    void aDefaultForAllBrokersReachesOnlyWhatInheritsIt() {
        assertThat(settingForAll("log.retention.ms=30", DEFAULTS, ""))
                .containsExactly(new Expiry(30, NO_LIMIT));
        assertThat(settingForAll("log.cleanup.policy=compact", DEFAULTS, ""))
                .containsExactly(new Compaction(0));
        assertThat(settingForAll("log.retention.ms=30", DEFAULTS, "retention.ms=1d")).isEmpty();
        assertThat(settingForAll("log.retention.ms=30",
                DEFAULTS.with(DYNAMIC_BROKER_CONFIG, values("log.retention.ms=1d"), List.of()), ""))
                .isEmpty();
    }

    @Test
    void aCountSaysWhatIsUnknown() {
        List<TopicPartition> partitions = List.of(new TopicPartition("a", 0), new TopicPartition("b", 0));
        assertThat(RecordCount.of(partitions, _ -> 0L).isNone()).isTrue();
        assertThat(RecordCount.of(partitions, _ -> RecordCounter.share(2_000, 400, 100)).text())
                .isEqualTo("about 3,000 records");
        assertThat(
                RecordCount.of(partitions, each -> each.topic().equals("a") ? Long.valueOf(0) : null).text())
                .isEqualTo("an unknown number of records");
    }
}
