package io.tidemark.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.replication.flow.BackpressureView;
import io.tidemark.replication.flow.WaitCause;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class BackpressureMetricsTest {
    private final BackpressureMetrics metrics = new BackpressureMetrics();

    private static ReplicaReading replica(String topic, int partition, int heldWrites, long heldMs) {
        return new ReplicaReading(new TopicIdPartition(new Uuid(1, 1), partition, topic), true, false, true,
                3, 3, 2,
                0, 1, 0, 0, 0, 0,
                new BackpressureView(10, heldWrites, heldMs == 0 ? Map.of() : Map.of(WaitCause.DISK, heldMs),
                        null, "", false, false));
    }

    private List<String> scrape(ReplicaReading... replicas) {
        MetricPage page = new MetricPage();
        metrics.addTo(page, List.of(replicas));
        return page.toString().lines().filter(each -> !each.startsWith("#")).toList();
    }

    private static String seconds(String topic, String value) {
        return "tidemark_held_back_seconds_total{topic=\"" + topic + "\"} " + value;
    }

    @Test
    void onlyTopicsThatHaveHeldWritesBackHaveSeries() {
        assertThat(scrape(replica("a", 0, 0, 0), replica("a", 1, 2, 1_500), replica("b", 0, 0, 0)))
                .hasSize(6 + WaitCause.values().length)
                .contains("tidemark_unreplicated_bytes{topic=\"\"} 30",
                        "tidemark_unreplicated_bytes{topic=\"a\"} 20",
                        "tidemark_held_back_writes{topic=\"a\"} 2", seconds("a", "1.5"));
    }

    @Test
    void thePageDoesNotGrowWithThePartitions() {
        assertThat(scrape(IntStream.range(0, 30_000).mapToObj(each -> replica("a", each, 1, 1))
                .toArray(ReplicaReading[]::new))).hasSize(6 + WaitCause.values().length);
    }

    @Test
    void timeNeverFallsWhenReplicasLeaveOrAreOpenedAgain() {
        assertThat(scrape(replica("a", 0, 0, 2_000), replica("a", 1, 0, 500))).contains(seconds("a", "2.5"));
        assertThat(scrape(replica("a", 0, 0, 3_000))).contains(seconds("a", "3.5"));
        assertThat(scrape(replica("a", 0, 0, 1_000))).contains(seconds("a", "4.5"));
        assertThat(scrape()).hasSize(3 + WaitCause.values().length).contains(seconds("", "4.5"),
                "tidemark_held_back_cause_seconds_total{cause=\"disk\"} 4.5",
                "tidemark_held_back_cause_seconds_total{cause=\"replication\"} 0");
    }
}
