package io.tidemark.controller.decision.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.CreateTopics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerRulesTest {
    private static final String VALID = "scheduler.enable=true cleanup.policy=compact";

    private ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(1), "orders", 0)
            .replay(Events.featureLevel("metadata.version", KnownFeatures.WITH_BACKUPS));

    @Test
    void compactedTopicMayHaveSchedules() {
        assertThat(create(VALID)).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scheduler.enable=true                                                              | cleanup.policy=compact
            scheduler.enable=true cleanup.policy=compact,delete                                | cleanup.policy=compact
            scheduler.enable=true cleanup.policy=compact delete.retention.ms=1000              | delete.retention.ms
            scheduler.enable=true cleanup.policy=compact confluent.key.schema.validation=true  | schema validation
            scheduler.enable=true cleanup.policy=compact errors.deadletterqueue.group.enable=true | dead-letter
            scheduler.pause=true                                                               | no effect
            """)
    void configsThatWouldBreakAPromiseAreRefused(String configs, String cause) {
        assertThat(create(configs)).contains(cause);
    }

    @Test
    void topicNeitherGainsNorLosesTheSchedulerButCanBePaused() {
        create(VALID);

        assertThat(alter("orders", VALID)).get().asString().contains("new topic");
        assertThat(alter("timers", "scheduler.enable=false")).get().asString().contains("cannot be removed");
        assertThat(alter("timers", "cleanup.policy=delete")).get().asString()
                .contains("cleanup.policy=compact");
        assertThat(alter("timers", "scheduler.pause=true")).isEmpty();
    }

    @Test
    void topicGetsNoFurtherPartitions() {
        create(VALID);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(new CreatePartitionsTopic().setName("timers").setCount(2).setAssignments(null));

        assertThat(new CreatePartitions().decide(image, request, ClusterImages.context()).response().results()
                .getFirst().errorMessage()).contains("cancellations");
    }

    private static List<String[]> pairs(String configs) {
        return Stream.of(configs.split(" ")).map(each -> each.split("=", 2)).toList();
    }

    /** Creates the topic {@code timers}, and returns why that was refused. */
    private @Nullable String create(String configs) {
        CreatableTopic topic = new CreatableTopic().setName("timers").setNumPartitions(1)
                .setReplicationFactor((short) 1);
        pairs(configs).forEach(
                each -> topic.configs().add(new CreatableTopicConfig().setName(each[0]).setValue(each[1])));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var result = new CreateTopics().decide(image, request, ClusterImages.context());
        image = ClusterImages.replayed(image, result.records());
        return result.response().topics().iterator().next().errorMessage();
    }

    private Optional<Refusal> alter(String topic, String configs) {
        List<ConfigOperation> operations = pairs(configs).stream()
                .map(each -> ConfigOperation.set(each[0], each[1])).toList();
        return new ConfigAlteration(image, ClusterImages.context())
                .alter(List.of(
                        new ConfigAlteration.Wanted(ConfigResource.Type.TOPIC.id(), topic, _ -> operations)))
                .getFirst();
    }
}
