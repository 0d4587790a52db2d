package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.PartitionCreated;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whichever decision elects a leader, the active controller adds the new floor of schema ids to its batch. */
class LostSchemaIdsTest {
    private static final Uuid TOPIC = new Uuid(3, 4);

    private final ControllerFixture controllers = new ControllerFixture();

    @ParameterizedTest
    @CsvSource({"_schemas, 1, 1000000", "_schemas, 0,", "orders, 1,"})
    void onlyAnUncleanElectionOfTheSchemasSkipsIds(String topic, int elected, @Nullable String floor) {
        controllers.quorum.commitsAfterMs(2);
        controllers.activate(1);
        for (int id : new int[] {0, 1})
            controllers.submit("registered", _ -> Events.registered(id, 10 + id));
        controllers.submit("unfenced", _ -> Events.unfenced(elected, 10 + elected));
        PartitionCreated.Builder leaderless = Events.partition(TOPIC, 0, 0, 1).clearIsr()
                .setLeader(PartitionImage.NO_LEADER).addEligibleLeaderReplicas(0);
        controllers.submit("created", _ -> Events.topic(TOPIC, topic));
        controllers.submit("created", _ -> Events.created(leaderless));

        controllers.submit("elected", image -> new PartitionChangeBuilder(TOPIC, 0,
                Objects.requireNonNull(image.topics().partition(TOPIC, 0))).leader(elected)
                .isr(BrokerIds.of(elected)).eligibleLeaderReplicas(BrokerIds.NONE).toRecord().orElseThrow());
        controllers.runForMs(100);

        assertThat(controllers.committed().topics().counts().leaderless()).isZero();
        assertThat(
                controllers.committed().configs().of(ConfigResource.CLUSTER_DEFAULT).value("schema.id.floor"))
                .isEqualTo(floor);
    }
}
