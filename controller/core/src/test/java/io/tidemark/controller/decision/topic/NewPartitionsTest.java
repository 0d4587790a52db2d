package io.tidemark.controller.decision.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.decision.BrokerReports;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.ReplicaCapacities;
import io.tidemark.controller.decision.ReportedLogEnds;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.junit.jupiter.api.Test;

class NewPartitionsTest {
    private static final ClusterImage THREE = ClusterImages.ofBrokers(3);
    private static final int STALLED = 0;

    @Test
    void aStalledBrokerGetsReplicasButIsNoPreferredLeader() {
        assertThat(create(sized(6), Set.of(STALLED))).hasSize(6).allSatisfy(partition -> {
            assertThat(partition.isr().toList()).contains(STALLED);
            assertThat(partition.leader()).isEqualTo(partition.preferredLeader()).isNotEqualTo(STALLED);
        });
    }

    @Test
    void aStalledBrokerLeadsAManualAssignmentOnlyIfItIsAlone() {
        assertThat(create(assigned(STALLED, 2, 1), Set.of(STALLED))).extracting(PartitionImage::leader)
                .containsExactly(2);
        assertThat(create(assigned(STALLED), Set.of(STALLED))).extracting(PartitionImage::leader)
                .containsExactly(STALLED);
    }

    @Test
    void topicsAreStillCreatedIfEveryReadyBrokerIsStalled() {
        assertThat(create(sized(3), Set.of(0, 1, 2))).extracting(PartitionImage::leader)
                .containsExactlyInAnyOrder(0, 1, 2);
    }

    private static CreatableTopic sized(int partitions) {
        return new CreatableTopic().setNumPartitions(partitions).setReplicationFactor((short) 3);
    }

    private static CreatableTopic assigned(Integer... replicas) {
        CreatableTopic topic = new CreatableTopic().setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(List.of(replicas)));
        return topic;
    }

    private static Iterable<PartitionImage> create(CreatableTopic topic, Set<Integer> stalled) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic.setName("t"));
        BrokerReports reports = new BrokerReports(ReportedLogEnds.NONE, ReplicaCapacities.NONE, stalled);
        var result = new CreateTopics().decide(THREE, request, ClusterImages.context().with(reports));
        return ClusterImages.topic(ClusterImages.replayed(THREE, result.records()), "t").partitions();
    }
}
