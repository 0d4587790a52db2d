package io.tidemark.controller.decision.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorRecopy;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.mirror.ChangeMirror;
import io.tidemark.controller.decision.topic.DeleteTopics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeletionProtectionTest {
    private ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(1), "orders", 0)
            .replay(Events.featureLevel("metadata.version", 4))
            .replay(Events.config(ConfigResourceType.TOPIC, "orders",
                    Map.of("deletion.protection.enable", "TRUE")));

    private Errors alter(ConfigResource.Type type, String name, String settings) {
        List<ConfigOperation> operations = Stream.of(settings.split(" ", -1)).map(each -> each.split("=", 2))
                .map(pair -> ConfigOperation.set(pair[0], pair[1])).toList();
        return new ConfigAlteration(image, ClusterImages.context())
                .alter(List.of(new ConfigAlteration.Wanted(type.id(), name, _ -> operations))).getFirst()
                .map(Refusal::error).orElse(Errors.NONE);
    }

    @ParameterizedTest
    @CsvSource({"TOPIC, orders, retention.ms=1", "TOPIC, orders, retention.bytes=1000000000",
        "TOPIC, orders, cleanup.policy=compact", "TOPIC, orders, retention.from.arrival.enable=false",
        "TOPIC, orders, deletion.protection.enable=false retention.ms=1", "BROKER, '', log.retention.ms=1",
        "BROKER, 0, log.retention.bytes=1"})
    void nothingShortensItsRetention(ConfigResource.Type type, String name, String settings) {
        assertThat(alter(type, name, settings)).isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void otherChangesAndDefaultsThatItOverridesAreAllowed() {
        assertThat(alter(ConfigResource.Type.TOPIC, "orders", "retention.ms=-1 segment.ms=1000"))
                .isEqualTo(Errors.NONE);
        assertThat(alter(ConfigResource.Type.TOPIC, "orders", "deletion.protection.enable=false"))
                .isEqualTo(Errors.NONE);
        image = image.replay(Events.config(ConfigResourceType.TOPIC, "orders", Map.of("retention.ms", "5")));
        assertThat(alter(ConfigResource.Type.BROKER, "", "log.retention.ms=1")).isEqualTo(Errors.NONE);
    }

    @Test
    void neitherAClientNorItsMirrorDeletesIt() {
        Uuid id = ClusterImages.topic(image, "orders").id();
        image = image.replay(Events.record().setMirrorChanged(Events.mirror("m")).build())
                .replay(Events.mirrored(id, "m", false));
        MirrorChange recopy = MirrorChange.newBuilder()
                .setRecopy(MirrorRecopy.newBuilder().addTopicIds(UuidValues.of(id))).build();

        assertThat(
                List.<ControllerResult<?>>of(ChangeMirror.decide(image, "m", recopy, ClusterImages.context()),
                        new DeleteTopics().decide(image,
                                new DeleteTopicsRequestData().setTopicNames(List.of("orders")),
                                ClusterImages.context())))
                .allMatch(each -> each.records().isEmpty()
                        && each.response().toString().contains("is protected"));
    }

    @Test
    void itCannotBeSetWhileOlderNodesWouldIgnoreIt() {
        image = image.replay(Events.featureLevel("metadata.version", 3));

        assertThat(alter(ConfigResource.Type.TOPIC, "orders", "deletion.protection.enable=true"))
                .isEqualTo(Errors.INVALID_CONFIG);
    }
}
