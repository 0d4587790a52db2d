package io.tidemark.controller.decision.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.controller.decision.Decision;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each change is one that the controllers decide. */
class UncleanElectionsTest {
    private static final String TOPIC = "t";

    private final TestCluster cluster = new TestCluster(5);

    @BeforeEach
    void aTopic() {
        cluster.topic(TOPIC);
    }

    private void allowUncleanElections() {
        cluster.config(TOPIC, "unclean.leader.election.enable", "true");
    }

    /** Runs a change; the partitions that have an unclean leader after it. */
    private List<Integer> uncleanAfter(Runnable change) {
        ClusterImage before = cluster.image;
        change.run();
        ClusterDelta delta = ClusterDelta.between(before, cluster.image);
        TopicDelta topic = Objects.requireNonNull(delta.topics().get(TestCluster.id(TOPIC)));
        return new UncleanElections(delta, TestCluster.DEFAULTS).of(topic).boxed().toList();
    }

    private <Q extends ApiMessage, R extends ApiMessage> void decide(Decision<Q, R> decision, Q request) {
        cluster.apply(decision.decide(cluster.image, request, cluster.context()).records());
    }

    /** The leader of the first partition proposes this ISR. */
    private void propose(int... isr) {
        int leader = cluster.get(TOPIC, 0).leader();
        AlterPartitionRequestData.PartitionData partition = new AlterPartitionRequestData.PartitionData()
                .setPartitionIndex(0)
                .setLeaderEpoch(cluster.get(TOPIC, 0).leaderEpoch())
                .setPartitionEpoch(cluster.get(TOPIC, 0).partitionEpoch())
                .setNewIsrWithEpochs(IntStream.of(isr).mapToObj(
                        id -> new BrokerState().setBrokerId(id).setBrokerEpoch(cluster.epoch(id))).toList());
        decide(new AlterPartition(), new AlterPartitionRequestData().setBrokerId(leader)
                .setBrokerEpoch(cluster.epoch(leader))
                .setTopics(List.of(new AlterPartitionRequestData.TopicData()
                        .setTopicId(TestCluster.id(TOPIC)).setPartitions(List.of(partition)))));
    }

    private void assertLeader(int expected) {
        assertThat(cluster.get(TOPIC, 0).leader()).isEqualTo(expected);
    }

    /** The last replica that a reassignment adds joins the ISR, and leads in the same moment. */
    @Test
    void aReassignmentEndsWithACleanElection() {
        cluster.partition(TOPIC, "2 1 / isr 1 / adding 2 / removing 1 / leader 1");
        assertThat(uncleanAfter(() -> propose(1, 2))).isEmpty();
        assertLeader(2);
    }

    @Test
    void aReassignmentEndsWithACleanElectionWhereUncleanOnesAreAllowed() {
        allowUncleanElections();
        cluster.partition(TOPIC, "2 1 / isr 1 / adding 2 / removing 1 / leader 1");
        assertThat(uncleanAfter(() -> propose(1, 2))).isEmpty();
        assertLeader(2);
    }

    @Test
    void aLeaderThatShutsDownHandsOverCleanly() {
        allowUncleanElections();
        cluster.partition(TOPIC, "1 2 3 / isr 1 / leader 1");
        cluster.shutDown(1);
        assertThat(uncleanAfter(() -> propose(1, 3))).isEmpty();
        assertLeader(3);
    }

    @Test
    void aMemberOfTheIsrIsElectedCleanly() {
        allowUncleanElections();
        cluster.partition(TOPIC, 1, 2, 3);
        assertThat(uncleanAfter(() -> cluster.run(new FenceBrokerSweep(1, cluster.epoch(1))))).isEmpty();
        assertLeader(2);
    }

    @Test
    void aReplicaThatReplacesTheLastOneInSyncIsUnclean() {
        allowUncleanElections();
        cluster.partition(TOPIC, "1 2 3 / isr 1 / leader 1");
        assertThat(uncleanAfter(() -> cluster.run(new FenceBrokerSweep(1, cluster.epoch(1)))))
                .containsExactly(0);
        assertLeader(2);
    }

    /** The reassignment goes on, and ends later. */
    @Test
    void aReplicaThatIsBeingAddedMayBeUncleanToo() {
        allowUncleanElections();
        cluster.partition(TOPIC, "2 1 / isr 1 / adding 2 / removing 1 / leader 1");
        assertThat(uncleanAfter(() -> cluster.run(new FenceBrokerSweep(1, cluster.epoch(1)))))
                .containsExactly(0);
        assertLeader(2);
    }

    @Test
    void aLeaderThatAnOperatorElectsUncleanlyCounts() {
        cluster.partition(TOPIC, "1 2 3 / isr 1 / leader 1");
        cluster.run(new FenceBrokerSweep(1, cluster.epoch(1)));
        assertThat(uncleanAfter(this::electUnclean)).containsExactly(0);
        assertLeader(2);
    }

    @Test
    void anOperatorsElectionOfTheOnlyNewReplicaEndsTheReassignment() {
        cluster.partition(TOPIC, "2 1 / isr 1 / adding 2 / removing 1 / leader 1");
        cluster.run(new FenceBrokerSweep(1, cluster.epoch(1)));
        assertThat(uncleanAfter(this::electUnclean)).containsExactly(0);
        assertThat(cluster.get(TOPIC, 0).isReassigning()).isFalse();
        assertThat(cluster.get(TOPIC, 0).replicas().toArray()).containsExactly(2);
    }

    private void electUnclean() {
        decide(new ElectLeaders(), new ElectLeadersRequestData().setElectionType(ElectionType.UNCLEAN.value)
                .setTopicPartitions(new ElectLeadersRequestData.TopicPartitionsCollection(
                        List.of(new TopicPartitions().setTopic(TOPIC).setPartitions(List.of(0)))
                                .iterator())));
    }
}
