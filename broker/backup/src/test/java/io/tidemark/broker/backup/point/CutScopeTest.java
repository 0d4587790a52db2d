package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.job.LeaderReports;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.point.PointRun.CutScope;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class CutScopeTest {
    private static final Uuid ID = new Uuid(1, 1);
    private static final ClusterImage ORDERS = ClusterImage.EMPTY
            .replay(List.of(Events.registered(1, 1), Events.unfenced(1, 1),
                    Events.topic(ID, "orders"), Events.created(Events.partition(ID, 0, 1))), 4)
            .after();
    private static final StepResult FIRST_PARTITION = StepResult.newBuilder()
            .addPartitions(LeaderReports.of(new TopicIdPartition(ID, 0, "orders"), 0)).build();

    @Test
    void aPartitionIsNeededOnlyIfItWasAddedBeforeTheOffsetsWereNoted() throws TransientFailure {
        ClusterImage grown = ORDERS.replay(Events.created(Events.partition(ID, 1, 1)));
        CutScope cut = new CutScope(ORDERS, grown, "");

        cut.requireNoted(FIRST_PARTITION);
        assertThat(cut.topics()).map(cut::partitionCount).containsExactly(1);
        assertThatThrownBy(() -> new CutScope(grown, grown, "").requireNoted(FIRST_PARTITION))
                .hasMessageContaining("orders-1");
    }

    @Test
    void anUndeletedTopicBelongsToTheCutOnlyIfItWasBackByThen() {
        ClusterImage deleted = ORDERS.replay(Events.topicKept(ID, 1));
        ClusterImage back = elected(deleted.replay(Events.topicUndeleted(ID, "orders", 2)));

        assertThat(new CutScope(ORDERS, back, "").topics()).isEmpty();
        assertThat(new CutScope(deleted, back, "").topics()).isEmpty();
        assertThat(new CutScope(back, back, "").topics()).hasSize(1);
    }

    @Test
    void anElectionFailsTheCut() {
        assertThatThrownBy(() -> new CutScope(ORDERS, elected(ORDERS), "").requireNoted(FIRST_PARTITION))
                .hasMessageContaining("orders-0 has changed");
    }

    private static ClusterImage elected(ClusterImage image) {
        return image
                .replay(Events
                        .record().setPartitionChanged(PartitionChanged.newBuilder()
                                .setTopicId(UuidValues.of(ID)).setLeaderEpoch(1).setPartitionEpoch(1))
                        .build());
    }
}
