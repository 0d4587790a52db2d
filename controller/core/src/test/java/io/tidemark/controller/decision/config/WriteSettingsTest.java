package io.tidemark.controller.decision.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteSettingsTest {
    private final ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(1), "orders", 0);

    @ParameterizedTest
    @CsvSource({"TOPIC, orders, min.acks, all", "TOPIC, orders, leader.failover.delay.ms, 7000",
        "BROKER, '', min.acks, all", "BROKER, '', leader.failover.delay.ms, 7000",
        "GROUP, billing, share.ordering, key"})
    void settingIsAccepted(ConfigResource.Type type, String name, String key, String value) {
        assertThat(alter(type, name, ConfigOperation.set(key, value))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"min.acks, all", "leader.failover.delay.ms, 7000"})
    void settingThatTheNextLeaderWouldLackIsRefused(String key, String value) {
        assertThat(alter(ConfigResource.Type.BROKER, "0", ConfigOperation.set(key, value)))
                .hasValueSatisfying(
                        refusal -> assertThat(refusal.toString()).contains(key, "for all brokers"));
    }

    @Test
    void newTopicMayHaveASetting() {
        assertThat(create().errorCode()).isZero();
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
