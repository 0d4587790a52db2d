package io.tidemark.controller.decision.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.Sweep;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ThrottleRemovalTest {
    private static final String LIST = "leader.replication.throttled.replicas";
    private static final String RATE = "leader.replication.throttled.rate";
    private static final String REQUEST = "replication.throttle.auto.remove";

    private final ThrottleRemoval.Trigger trigger = new ThrottleRemoval.Trigger();
    private ClusterImage image = ClusterImages.ofBrokers(2)
            .replay(Events.config(ConfigResourceType.BROKER, "1", Map.of(RATE, "1000")));
    private int topics;

    private Uuid topic(String name, String throttled) {
        Uuid id = new Uuid(7, ++topics);
        image = image.replay(Events.topic(id, name)).replay(
                Events.config(ConfigResourceType.TOPIC, name, Map.of(LIST, throttled, "retention.ms", "5")));
        return id;
    }

    private void request() {
        image = image.replay(Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of(REQUEST, "true")));
    }

    private void check() {
        Sweep sweep = trigger.check(ClusterImages.context().config(), image);
        while (sweep != null && !sweep.isDone()) {
            for (MetadataRecord each : sweep.step(image, ClusterImages.context()))
                image = image.replay(each);
        }
    }

    private Map<String, String> configs(ConfigResource resource) {
        return image.configs().of(resource).values();
    }

    @Test
    void theListsOfAllTopicsGoWithTheRatesAndTheRequestButAnOperatorsStarStays() {
        IntStream.rangeClosed(0, Sweep.MAX_CHANGES).forEach(each -> topic("moved-" + each, "0:1"));
        topic("whole", "*");
        request();
        check();
        check();
        assertThat(image.topics().names())
                .filteredOn(each -> configs(ConfigResource.topic(each)).containsKey(LIST))
                .containsExactly("whole");
        assertThat(configs(ConfigResource.topic("moved-0"))).containsOnlyKeys("retention.ms");
        assertThat(configs(ConfigResource.broker(1))).isEmpty();
        assertThat(configs(ConfigResource.CLUSTER_DEFAULT)).doesNotContainKey(REQUEST);
    }

    @Test
    void aRateWithoutAListStays() {
        topic("whole", "*");
        request();
        check();
        check();
        assertThat(configs(ConfigResource.broker(1))).containsKey(RATE);
        assertThat(configs(ConfigResource.CLUSTER_DEFAULT)).doesNotContainKey(REQUEST);
    }

    @Test
    void nothingGoesWithoutARequestOrDuringAMoveOrRightAfterOne() {
        Uuid moving = topic("moving", "0:1");
        check();
        check();
        image = image.replay(Events.created(Events.partition(moving, 0, 1, 0).addAddingReplicas(0)));
        request();
        check();
        check();
        image = image.replay(Events.topicDeleted(moving));
        topic("next", "0:1");
        check();
        assertThat(configs(ConfigResource.broker(1))).containsKey(RATE);

        check();
        assertThat(configs(ConfigResource.broker(1))).isEmpty();
    }
}
