package io.tidemark.controller.decision.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteSettingsTest {
    private ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(1), "orders", 0);

    @ParameterizedTest
    @CsvSource({"TOPIC, orders, min.acks, all", "TOPIC, orders, leader.failover.delay.ms, 7000",
        "BROKER, '', min.acks, all", "BROKER, '', leader.failover.delay.ms, 7000",
        "GROUP, billing, share.ordering, key"})
    void settingIsRefusedUntilAllNodesAreUpgraded(ConfigResource.Type type, String name, String key,
            String value) {
        assertThat(alter(type, name, ConfigOperation.set(key, value))).hasValueSatisfying(refusal -> {
            assertThat(refusal.error()).isEqualTo(Errors.INVALID_CONFIG);
            assertThat(refusal.toString()).contains(key, "upgrade all nodes");
        });
        upgrade();
        assertThat(alter(type, name, ConfigOperation.set(key, value))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"min.acks, all", "leader.failover.delay.ms, 7000"})
    void settingThatTheNextLeaderWouldLackIsRefused(String key, String value) {
        upgrade();
        assertThat(alter(ConfigResource.Type.BROKER, "0", ConfigOperation.set(key, value)))
                .hasValueSatisfying(
                        refusal -> assertThat(refusal.toString()).contains(key, "for all brokers"));
    }

    @Test
    void newTopicCannotHaveASettingUntilThenEither() {
        assertThat(create().errorCode()).isEqualTo(Errors.INVALID_CONFIG.code());
        upgrade();
        assertThat(create().errorCode()).isZero();
    }

    @Test
    void otherKeysOfATopicWithSuchASettingCanBeChangedAfterADowngrade() {
        image = image.replay(Events.config(ConfigResourceType.TOPIC, "orders", Map.of("min.acks", "all")));
        assertThat(alter(ConfigResource.Type.TOPIC, "orders", ConfigOperation.set("retention.ms", "5")))
                .isEmpty();
    }

    private void upgrade() {
        image = image.replay(Events.fenced(0, image.brokers().lastEpoch()));
        long epoch = image.brokers().lastEpoch() + 1;
        image = image.replay(Events.record()
                .setBrokerRegistered(Events.registration(0, epoch).addAllFeatures(KnownFeatures.OF_BROKERS))
                .build()).replay(Events.unfenced(0, epoch));
    }

    private CreateTopicsResponseData.CreatableTopicResult create() {
        CreateTopicsRequestData.CreatableTopic topic = new CreateTopicsRequestData.CreatableTopic()
                .setName("clicks").setNumPartitions(1).setReplicationFactor((short) 1);
        topic.configs()
                .add(new CreateTopicsRequestData.CreatableTopicConfig().setName("min.acks").setValue("all"));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        return new CreateTopics().decide(image, request, ClusterImages.context()).response().topics()
                .find("clicks");
    }

    private Optional<Refusal> alter(ConfigResource.Type type, String name, ConfigOperation operation) {
        return new ConfigAlteration(image, ClusterImages.context())
                .alter(List.of(new ConfigAlteration.Wanted(type.id(), name, _ -> List.of(operation))))
                .getFirst();
    }
}
