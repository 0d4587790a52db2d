package io.tidemark.controller.decision.config;

import static io.tidemark.common.metadata.image.ConfigResource.CLUSTER_DEFAULT;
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
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state", "__share_group_state", "_schemas"})
    void theClustersOwnTopicsAreProtectedUntilThatIsSwitchedOff(String topic) {
        image = ClusterImages.withTopic(image, topic, 0).replay(Events.featureLevel("metadata.version", 3));
        set(topic, "cleanup.policy", "compact");

        assertThat(delete(topic)).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(alter(ConfigResource.Type.TOPIC, topic, "cleanup.policy=delete"))
                .isNotEqualTo(Errors.NONE);
        assertThat(alter(ConfigResource.Type.TOPIC, topic, "deletion.protection.enable=false"))
                .isEqualTo(Errors.NONE);

        set(topic, "deletion.protection.enable", "false");
        assertThat(delete(topic)).isEqualTo(Errors.NONE);
    }

    @Test
    void theClustersOwnTopicsPinNoDefaultOfCompactionButThePolicyThatTheyInherit() {
        image = ClusterImages.withTopic(ClusterImages.ofBrokers(1), "_schemas", 0).replay(
                Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                        Map.of("log.cleanup.policy", "compact")));

        assertThat(
                alter(ConfigResource.Type.BROKER, "", "log.cleaner.delete.retention.ms=1 log.retention.ms=1"))
                .isEqualTo(Errors.NONE);
        assertThat(alter(ConfigResource.Type.BROKER, "", "log.cleanup.policy=delete"))
                .isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void eachDeletionOfTheSchemasSkipsTheirIdsAndReplacingAllConfigsDoesNotUndoThat() {
        for (int i = 0; i < 2; i++) {
            Uuid id = new Uuid(5, i);
            image = image.replay(Events.topic(id, "_schemas"))
                    .replay(Events.created(Events.partition(id, 0, 0)));
            set("_schemas", "deletion.protection.enable", "false");
            assertThat(delete("_schemas")).isEqualTo(Errors.NONE);
        }
        AlterConfigsRequestData nothing = new AlterConfigsRequestData();
        nothing.resources().add(new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(ConfigResource.Type.BROKER.id()).setResourceName(""));
        apply(new AlterConfigs().decide(image, nothing, ClusterImages.context()));

        assertThat(image.configs().of(CLUSTER_DEFAULT).value("schema.id.floor")).isEqualTo("2000000");
    }

    private void set(String topic, String key, String value) {
        image = image.replay(Events.config(ConfigResourceType.TOPIC, topic, Map.of(key, value)));
    }

    private Errors delete(String topic) {
        return Errors.forCode(apply(new DeleteTopics().decide(image,
                new DeleteTopicsRequestData().setTopicNames(List.of(topic)), ClusterImages.context()))
                .responses().find(topic).errorCode());
    }

    private <R> R apply(ControllerResult<R> result) {
        image = image.replay(result.records(), image.endOffset()).after();
        return result.response();
    }
}
