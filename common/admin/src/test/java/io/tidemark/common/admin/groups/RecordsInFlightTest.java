package io.tidemark.common.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotSupported;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.status.ShareGroupStatus;
import io.tidemark.common.status.ShareGroupsPart;
import io.tidemark.common.status.SharePartitionStatus;
import io.tidemark.common.status.StatusParts;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class RecordsInFlightTest {
    private static final Node ONE = new Node(1, "127.0.0.1", 1);
    private static final Node TWO = new Node(2, "127.0.0.1", 2);

    private static SharePartitionStatus partition(int number, long end, long acquired) {
        return SharePartitionStatus.newBuilder().setTopic("orders").setPartition(number).setEndOffset(end)
                .setAcquired(acquired).build();
    }

    private static NodeStatusResult answer(int count, SharePartitionStatus... partitions) {
        return new Answered(StatusParts.EMPTY.with(ShareGroupsPart.newBuilder()
                .addShareGroups(ShareGroupStatus.newBuilder().setGroup("another"))
                .addShareGroups(ShareGroupStatus.newBuilder().setGroup("pack")
                        .addAllPartitions(List.of(partitions)).setPartitionCount(count))
                .build()), 0, 0);
    }

    @Test
    void partitionsOfAllNodesAreTakenTogether() {
        RecordsInFlight inFlight = RecordsInFlight.of("pack",
                Map.of(ONE, answer(1, partition(0, 10, 3)), TWO, answer(1, partition(1, 5, 4))));
        assertThat(inFlight.problem()).isNull();
        assertThat(inFlight.acquired()).isEqualTo(7);
        assertThat(inFlight.partitions()).containsOnlyKeys(new TopicPartition("orders", 0),
                new TopicPartition("orders", 1));
    }

    @Test
    void aFormerLeaderDoesNotCount() {
        assertThat(RecordsInFlight.of("pack",
                Map.of(ONE, answer(1, partition(0, 10, 3)), TWO, answer(1, partition(0, 12, 5)))).acquired())
                .isEqualTo(5);
    }

    @Test
    void whatIsMissingIsSaid() {
        assertThat(RecordsInFlight.of("pack", Map.of(ONE, new NotSupported())).problem())
                .contains("Apache Kafka");
        assertThat(RecordsInFlight.of("pack",
                Map.of(ONE, new Answered(StatusParts.EMPTY, 0, 0))).problem())
                .contains("Apache Kafka");
        assertThat(RecordsInFlight.of("pack", Map.of(ONE, answer(1, partition(0, 10, 3)), TWO,
                new NotAnswered(Reason.REFUSED, "it accepts no connections"))).problem())
                .isEqualTo(
                        "Broker 2 does not report the in-flight records of its partitions: it accepts no connections");
        assertThat(RecordsInFlight.of("pack", Map.of(ONE, answer(2, partition(0, 10, 3)))).problem())
                .contains("too many");
    }
}
