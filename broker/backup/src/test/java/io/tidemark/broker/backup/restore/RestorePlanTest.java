package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.point.ModelledBackup;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** The point has the topics orders and payments. */
class RestorePlanTest {
    private final ModelledBackup backup = new ModelledBackup(1);
    private final RestoreArguments.Builder arguments = RestoreArguments.newBuilder().setUntilMs(5);
    private final RestorePoint point;
    private ClusterImage image = ClusterImage.EMPTY.replay(Events.registered(1, 1))
            .replay(Events.unfenced(1, 1));

    RestorePlanTest() throws IOException {
        RestorePoint orders = backup.write(0, 1).point();
        backup.recreateTopic("payments", 1);
        point = backup.write(0, 1).point().toBuilder().addAllTopics(orders.getTopicsList())
                .addAllLogs(orders.getLogsList()).build();
    }

    private RestorePlan plan(String pattern) throws IOException {
        return RestorePlan.of(backup.blocks, point, arguments.setTopicPattern(pattern).build(), image);
    }

    private void restoreOrders(String pattern, boolean isFinished) throws IOException {
        Uuid id = new Uuid(2, 2);
        var state = plan(pattern).topics().getFirst().target().getState().toBuilder()
                .setTopicId(UuidValues.of(id)).setPromoted(isFinished);
        image = image.replay(Events.topic(id, "orders")).replay(Events.created(Events.partition(id, 0, 1)))
                .replay(Events.record().setMirroredTopicChanged(state).build());
    }

    @Test
    void aRestoreUpToATimeContinuesOnlyWithAllItsTopics() throws IOException {
        restoreOrders("orders|payments", false);

        assertThatThrownBy(() -> plan("orders")).hasMessageContainingAll("orders", "another set of topics");
        assertThat(plan(".*").unfinished()).hasSize(2);
    }

    @Test
    void aFinishedRestoreUpToATimeGetsNoFurtherTopics() throws IOException {
        restoreOrders("orders", true);

        assertThatThrownBy(() -> plan("orders|payments")).hasMessageContaining("another set of topics");
        assertThat(plan("orders").unfinished()).isEmpty();
    }

    @Test
    void aSavedAuditTrailIsRestoredOnlyOnRequestAndUnderAnotherName() throws IOException {
        RestoreArguments.Builder trail = RestoreArguments.newBuilder().setTopic(AuditTopic.NAME);

        assertThat(new TopicChoice(RestoreArguments.getDefaultInstance()).takes(AuditTopic.NAME)).isFalse();
        assertThatThrownBy(() -> new TopicChoice(trail.build()).nameHere(AuditTopic.NAME))
                .hasMessageContaining("--as");
        assertThat(new TopicChoice(trail.setNewName("old").build()).nameHere(AuditTopic.NAME))
                .isEqualTo("old");
        assertThatThrownBy(() -> new TopicChoice(trail.setTopic("orders").setNewName(AuditTopic.NAME).build())
                .nameHere("orders")).hasMessageContaining("not internal");
    }

    @Test
    void theTopicsOfAWholePointAreIndependent() throws IOException {
        arguments.clearUntilMs();
        restoreOrders("orders|payments", false);

        assertThat(plan("orders").unfinished()).hasSize(1);
    }
}
