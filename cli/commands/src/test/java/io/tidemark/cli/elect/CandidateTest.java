package io.tidemark.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CandidateTest {
    private static final Node ONE = new Node(1, "a", 1);
    private static final Node TWO = new Node(2, "b", 1);
    private static final Node THREE = new Node(3, "c", 1);

    private static Candidate candidate(@Nullable Node leader, List<Node> inSync, List<Node> eligible) {
        return new Candidate(new TopicPartition("t", 0), new TopicPartitionInfo(0, leader,
                List.of(ONE, TWO, THREE), inSync, eligible, List.of()));
    }

    @Test
    void theFirstReplicaIsPreferredWhereItIsInSync() {
        Candidate candidate = candidate(TWO, List.of(TWO, THREE), List.of());
        assertThat(candidate.preferred()).isEqualTo(1);
        assertThat(candidate.leader()).isEqualTo(2);
        assertThat(candidate.isPreferredInSync()).isFalse();
    }

    @Test
    void withoutALeaderTheLastInSyncAndTheEligibleReplicasHaveAllRecords() {
        assertThat(candidate(Node.noNode(), List.of(THREE), List.of(ONE)).complete()).containsExactly(3, 1);
        assertThat(candidate(null, List.of(), List.of()).hasLeader()).isFalse();
    }
}
