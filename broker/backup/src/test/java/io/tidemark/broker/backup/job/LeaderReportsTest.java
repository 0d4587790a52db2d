package io.tidemark.broker.backup.job;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LeaderReportsTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new Uuid(1, 1), 0, "orders");

    @Test
    void onlyAReportOfThePresentLeaderAndOfNoOtherCounts() throws TransientFailure {
        check(1, 5);
        for (int[] epochs : new int[][] {{}, {4}, {4, 5}, {6}})
            assertThatThrownBy(() -> check(1, epochs)).hasMessageContaining("orders-0 has changed");
        assertThatThrownBy(() -> check(-1, 5)).hasMessageContaining("orders-0 has no leader");
    }

    private static void check(int leader, int... reportedEpochs) throws TransientFailure {
        ClusterImage image = ClusterImage.EMPTY
                .replay(Events.record()
                        .setBrokerRegistered(BrokerRegistered.newBuilder().setBrokerId(1).setBrokerEpoch(1)
                                .setIncarnationId(UuidValues.of(new Uuid(2, 2))))
                        .build())
                .replay(Events.topic(ID.topicId(), ID.topic()))
                .replay(Events.record().setPartitionCreated(PartitionCreated.newBuilder()
                        .setTopicId(UuidValues.of(ID.topicId()))
                        .addReplicas(1).addIsr(1).setLeader(leader).setLeaderEpoch(5).setLastKnownLeader(-1))
                        .build());
        LeaderReports.requireAll(image.topics().all(), StepResult.newBuilder()
                .addAllPartitions(
                        IntStream.of(reportedEpochs).mapToObj(each -> LeaderReports.of(ID, each)).toList())
                .build());
    }
}
