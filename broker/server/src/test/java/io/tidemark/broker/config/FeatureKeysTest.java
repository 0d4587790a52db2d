package io.tidemark.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.ConfigSynonyms;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.system.OsDisk;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the loader and the controller apply the rules that the features declare with their keys. */
class FeatureKeysTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group.min.session.timeout.ms=10s;group.max.session.timeout.ms=5s | group.min.session.timeout.ms is 10000, but must be at most group.max.session.timeout.ms
            group.consumer.heartbeat.interval.ms=20s | group.consumer.heartbeat.interval.ms is 20000, but must be at most group.consumer.max.heartbeat.interval.ms
            group.consumer.heartbeat.interval.ms=46s;group.consumer.max.heartbeat.interval.ms=50s | group.consumer.heartbeat.interval.ms is 46000, but must be below group.consumer.session.timeout.ms
            group.share.record.lock.duration.ms=2s | group.share.min.record.lock.duration.ms is 15000, but must be at most group.share.record.lock.duration.ms
            group.streams.num.standby.replicas=3 | group.streams.num.standby.replicas is 3, but must be at most group.streams.max.standby.replicas
            transaction.max.timeout.ms=0 | transaction.max.timeout.ms is "0", but must be
            remote.log.storage.url=logs | remote.log.storage.url is "logs", but must be
            """)
    void aControllerRefusesAFileThatBreaksAFeaturesRule(String lines, String problem) throws IOException {
        Path file = Files.writeString(directory.resolve("server.properties"),
                "process.roles=controller\n" + lines.replace(";", "\n"));
        ConfigLoader loader = new ConfigLoader(OsDisk.INSTANCE, directory);
        assertThat(catchThrowableOfType(ConfigException.class, () -> loader.load(file)).problems())
                .singleElement().asString().contains(problem).endsWith(".");
    }

    @Test
    void theMigrationPolicyMayHaveAnyCase() {
        assertThat(NodeConfigs.of("group.consumer.migration.policy=Upgrade")
                .get(GroupKeys.GROUP_CONSUMER_MIGRATION_POLICY)).isEqualToIgnoringCase("upgrade");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            consumer.session.timeout | 1 | did you mean consumer.session.timeout.ms?
            consumer.session.timeout.ms | 999 | from 1000 to 60000
            consumer.session.timeout.ms | 5000 | consumer.heartbeat.interval.ms is 5000, but must be below
            share.auto.offset.reset | by_duration:PT-1H | one of latest
            share.auto.offset.reset | by_duration: | one of latest
            errors.deadletterqueue.topic.name | __x | does not begin with __
            streams.num.standby.replicas | 3 | from 0 to 2
            """)
    void aControllerRefusesAGroupConfigThatBreaksAFeaturesRule(String key, String value, String problem) {
        AlterConfigsResource group = new AlterConfigsResource().setResourceName("g")
                .setResourceType(ConfigResource.Type.GROUP.id());
        group.configs().add(new AlterableConfig().setName(key).setValue(value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(group);
        DecisionContext context = new DecisionContext(0, new SeededRandomness(1),
                NodeConfigs.of("group.consumer.min.session.timeout.ms=1000"), Set.of(), StepSize.DEFAULT);
        assertThat(new IncrementalAlterConfigs().decide(ClusterImage.EMPTY, request, context).response()
                .responses()).singleElement().satisfies(response -> {
                    assertThat(response.errorMessage()).contains(problem);
                    assertThat(response.errorCode()).isEqualTo(Errors.INVALID_CONFIG.code());
                });
    }

    @Test
    void aGroupsKeyFallsBackToTheBrokersKey() {
        NodeConfig node = NodeConfigs.of("group.consumer.session.timeout.ms=50000");
        assertThat(ConfigSynonyms.ofResource(GroupKeys.CONSUMER_SESSION_TIMEOUT_MS, node,
                ConfigSource.GROUP_CONFIG, Map.of("consumer.session.timeout.ms", "55000"), Map.of(),
                Map.of()))
                .containsExactly(origin(ConfigSource.GROUP_CONFIG, "consumer.session.timeout.ms", 55_000),
                        origin(ConfigSource.STATIC_BROKER_CONFIG, "group.consumer.session.timeout.ms",
                                50_000),
                        origin(ConfigSource.DEFAULT_CONFIG, "group.consumer.session.timeout.ms", 45_000));
    }

    private static TopicConfig.Synonym<Integer> origin(ConfigSource source, String name, int value) {
        return new TopicConfig.Synonym<>(source, name, value, Optional.of(Integer.toString(value)));
    }
}
