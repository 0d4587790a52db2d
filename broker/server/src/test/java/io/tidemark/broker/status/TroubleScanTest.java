package io.tidemark.broker.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TroubleScanTest {
    private static final Uuid WELL = new Uuid(1, 1);
    private static final Uuid ILL = new Uuid(1, 2);

    @Test
    void partitionsWithoutALeaderComeFirstAndAllAreCounted() {
        TroubleScan scan = scan(3, 2);
        assertThat(scan.step()).isTrue();
        assertThat(scan.count()).isEqualTo(4);
        assertThat(scan.found()).extracting(TopicIdPartition::partition).containsExactly(3, 0);
    }

    @Test
    void largeClusterIsScannedInSlices() {
        TroubleScan scan = scan(2 * TroubleScan.SLICE, 10);
        assertThat(scan.step()).isFalse();
        assertThat(scan.count()).isZero();
        assertThat(scan.step()).isFalse();
        assertThat(scan.step()).isTrue();
        assertThat(scan.found()).extracting(TopicIdPartition::partition).containsExactly(3, 0, 1, 2);
    }

    @Test
    void replicaThatAReassignmentCreatesIsNoTrouble() {
        ClusterImage image = image(List.of(Events.topic(ILL, "ill"),
                Events.created(Events.partition(ILL, 0, 1, 2, 3).clearIsr().addIsr(1).addIsr(2)
                        .addAddingReplicas(3))));
        TroubleScan scan = new TroubleScan(PartitionTrouble.BY_METADATA, image.topics().all().iterator(), 10);
        assertThat(scan.step()).isTrue();
        assertThat(scan.count()).isZero();
    }

    @Test
    void brokerThatIsSilentWhileNoControllerAnswersCounts() {
        ClusterImage image = image(List.of(Events.topic(WELL, "well"),
                Events.created(Events.partition(WELL, 0, 1, 2)),
                Events.created(Events.partition(WELL, 1, 2, 1)),
                Events.created(Events.partition(WELL, 2, 1, 3))));
        PartitionTrouble trouble = new PartitionTrouble(Map.of(2, 100L));
        TroubleScan scan = new TroubleScan(trouble, image.topics().all().iterator(), 10);
        assertThat(scan.step()).isTrue();
        assertThat(scan.found()).extracting(TopicIdPartition::partition).containsExactly(1, 0);
    }

    /** Scans a topic without trouble, then one with three partitions under-replicated and one without a leader. */
    private static TroubleScan scan(int well, int limit) {
        List<MetadataRecord> events = new ArrayList<>(
                List.of(Events.topic(WELL, "well"), Events.topic(ILL, "ill")));
        for (int i = 0; i < well; i++)
            events.add(Events.created(Events.partition(WELL, i, 1, 2)));
        for (int i = 0; i < 3; i++)
            events.add(Events.created(Events.partition(ILL, i, 1, 2).clearIsr().addIsr(1)));
        PartitionCreated.Builder leaderless = Events.partition(ILL, 3, 1, 2).clearIsr().setLeader(-1);
        events.add(Events.created(leaderless));
        return new TroubleScan(PartitionTrouble.BY_METADATA, image(events).topics().all().iterator(), limit);
    }

    private static ClusterImage image(List<MetadataRecord> topics) {
        List<MetadataRecord> events = new ArrayList<>();
        for (int id = 1; id <= 3; id++)
            events.addAll(List.of(Events.registered(id, id), Events.unfenced(id, id)));
        events.addAll(topics);
        return ClusterImage.EMPTY.replay(events, 1).after();
    }
}
