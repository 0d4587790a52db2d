package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.status.BalancePart;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeSafetyTest {
    private final ClusterFixture cluster = new ClusterFixture();
    private Set<Integer> currentVoters = Set.of(1, 2, 3);

    @Test
    void aNodeMayStopIfEnoughOtherReplicasAreInSync() {
        cluster.topic("a", 2, 1, 1, 2);
        assertThat(againstStopping(3, false)).isEmpty();
        assertThat(againstStopping(2, true)).contains("a-0 and a-1", "1 replica would be in sync");
    }

    @Test
    void aPeerThatHasJustDiedCountsNeitherInTheIsrNorAsAVoter() {
        cluster.topic("a", 1, 1, 1, 2, 3).refusing(3);
        assertThat(againstStopping(2, true)).contains("no majority", "1 replica would be in sync");
    }

    @Test
    void aVoterThatIsBehindMayStopButNoOther() {
        currentVoters = Set.of(1, 2);
        assertThat(againstStopping(3, false)).isEmpty();
        assertThat(againstStopping(1, true)).contains("no majority", "node 3");
    }

    @Test
    void whatCanNeverSurviveAStopHasToBeAccepted() {
        cluster.quorum(new Led(1, List.of(ClusterFixture.voter(1, 0)), List.of()))
                .partition(new ObservedPartition("one", 0, 1, List.of(1), List.of(1)), 2)
                .partition(new ObservedPartition("two", 0, 1, List.of(1, 2), List.of(1, 2)), 2);
        assertThat(againstStopping(1, false)).contains("too few voters", "one-0 and two-0");
        assertThat(againstStopping(1, true)).isEmpty();
        cluster.silent(2);
        assertThat(againstStopping(1, true)).startsWith("two-0");
    }

    @Test
    void anUnknownNodeCanBeRemovedButNotStopped() {
        place(1, 0, false);
        assertThat(againstStopping(9, true)).contains("There is no node 9");
        assertThat(safety(0).againstRemoving(List.of(9))).isEmpty();
    }

    @Test
    void replicasThatTheClientDoesNotSeePreventAStop() {
        place(2, 3, false);
        assertThat(againstStopping(2, true)).contains("3 replicas being copied");
    }

    @Test
    void onlyAnEmptyCordonedBrokerWithoutAVoteCanBeRemoved() {
        place(3, 0, true);
        place(4, 1, true);
        place(5, 0, false);
        place(6, 0, true);
        assertThat(safety(0).againstRemoving(List.of(3, 4, 5, 6)))
                .extracting(each -> each.replaceAll("[;,].*", ""))
                .containsExactly("Node 3 is a voter", "Broker 4 holds 1 replica", "Broker 5 is not cordoned");
    }

    @Test
    void missingOrOldInformationIsAReason() {
        assertThat(safety(0).againstRemoving(List.of(9)).getFirst()).contains("report their cordons");
        assertThat(safety(0).againstStopping(1, true)).contains("Broker 1 does not list its replicas");
        assertThat(safety(1).againstStopping(1, true).getFirst()).contains("not current");
        cluster.quorum(new ObservedQuorum.Lost(null, List.of()));
        assertThat(againstStopping(1, true)).contains("No active controller");
    }

    private void place(int broker, int replicas, boolean isCordoned) {
        for (int id = 1; id <= 3; id++)
            cluster.part(id, BalancePart.newBuilder()).addPlacementsBuilder().setBrokerId(broker)
                    .setReplicas(replicas)
                    .setCordoned(isCordoned);
    }

    private String againstStopping(int id, boolean acceptsDowntime) {
        if (id <= 3)
            place(id, 0, false); // an earlier placement takes precedence
        return String.join("\n", safety(0).againstStopping(id, acceptsDowntime));
    }

    private NodeSafety safety(long committedOffset) {
        return new NodeSafety(cluster.build(), committedOffset, currentVoters);
    }
}
