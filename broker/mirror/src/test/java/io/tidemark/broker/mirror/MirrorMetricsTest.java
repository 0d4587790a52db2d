package io.tidemark.broker.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.CopyState;
import io.tidemark.common.mirror.MirrorDescription;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MirrorMetricsTest {
    private static final Uuid ID = new Uuid(1, 1);
    private static final CopyProgress BEHIND = CopyProgress.newBuilder().setTopic("t")
            .setState(CopyState.COPYING).setLagRecords(3).setLagMs(2_500).build();
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.replay(List.of(Events.registered(1, 1),
            Events.unfenced(1, 1),
            Events.topic(ID, "t"), Events.created(Events.partition(ID, 0, 1)),
            Events.created(Events.partition(ID, 1, 1)),
            Events.record().setMirrorChanged(Events.mirror("m")).build(), Events.mirrored(ID, "m", false)), 1)
            .after();

    private static String page(int brokerId, CopyProgress... partitions) throws InterruptedException {
        MetricPage page = new MetricPage();
        new MirrorMetrics(brokerId, () -> IMAGE,
                new MirrorDescriptions((_, done) -> done.accept(List.of(partitions)),
                        _ -> MirrorDescription.getDefaultInstance()),
                _ -> 7).addTo(page);
        return page.toString().replace("{mirror=\"m\",topic=\"t\"}", "").replace("{mirror=\"m\"}", "");
    }

    @Test
    void recordsAreSummedAndSecondsAreThoseOfTheSlowestPartition() throws InterruptedException {
        assertThat(page(1, BEHIND, BEHIND.toBuilder().setLagMs(0).build()))
                .contains("lag_records 6", "lag_seconds 2.5", "state=\"copying\"} 2", "bytes_total 7");
    }

    @Test
    void whatIsUnknownIsNeverANumber() throws InterruptedException {
        assertThat(List.of(page(1, BEHIND),
                page(1, BEHIND, BEHIND.toBuilder().clearLagMs().clearLagRecords().build())))
                .allSatisfy(each -> assertThat(each).contains("lag_records NaN", "lag_seconds NaN",
                        "age_seconds NaN"));
        assertThat(page(2)).doesNotContain("_lag_");
    }
}
