package io.tidemark.controller.decision.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas whose brokers report damaged batches below the high watermark. */
class DamagedReplicasTest {
    private final TestCluster cluster = new TestCluster(3);

    @BeforeEach
    void createTopic() {
        cluster.topic("a");
    }

    private void report(int broker, Uuid directory) {
        cluster.apply(new AssignReplicasToDirs().decide(cluster.image,
                DirectoryReports.of(broker, cluster.epoch(broker), directory, TestCluster.id("a"), 0),
                cluster.context()).records());
    }

    private void reportDamage(int broker) {
        report(broker, ReplicaDirectories.DAMAGED);
    }

    private void reportRepair(int broker) {
        report(broker, cluster.broker(broker).logDirectories().getFirst());
    }

    private Errors electPreferred() {
        var result = new ElectLeaders().decide(cluster.image, new ElectLeadersRequestData()
                .setElectionType(ElectionType.PREFERRED.value).setTopicPartitions(null), cluster.context());
        cluster.apply(result.records());
        var topics = result.response().replicaElectionResults();
        return topics.isEmpty() ? Errors.NONE
                : Errors.forCode(topics.getFirst().partitionResult().getFirst().errorCode());
    }

    private String state() {
        return cluster.describe("a", 0);
    }

    @Test
    void theLeadershipMovesWithTheReportAndMayComeBackAfterTheRepair() {
        cluster.partition("a", 1, 2, 3);
        reportDamage(1);
        assertThat(state()).isEqualTo("1 2 3 / isr 1 2 3 / leader 2");
        assertThat(electPreferred()).isEqualTo(Errors.PREFERRED_LEADER_NOT_AVAILABLE);
        cluster.run(new PreferredLeaderSweep());
        assertThat(state()).isEqualTo("1 2 3 / isr 1 2 3 / leader 2");

        reportRepair(1);
        assertThat(state()).isEqualTo("1 2 3 / isr 1 2 3 / leader 2");
        cluster.run(new PreferredLeaderSweep());
        assertThat(state()).isEqualTo("1 2 3 / isr 1 2 3 / leader 1");
    }

    @Test
    void theFirstRepairedReplicaLeadsWhereAllWereDamaged() {
        cluster.partition("a", 1, 2);
        reportDamage(1);
        reportDamage(2);
        assertThat(state()).isEqualTo("1 2 / isr 1 2 / leader 2");
        reportRepair(1);
        assertThat(state()).isEqualTo("1 2 / isr 1 2 / leader 1");
    }

    @Test
    void aDamagedLeaderHandsOverToTheFirstIntactReplicaThatJoinsTheIsr() {
        cluster.partition("a", "1 2 3 / isr 1 / leader 1");
        reportDamage(1);
        assertThat(state()).isEqualTo("1 2 3 / isr 1 / leader 1");
        AlterPartitionRequestData.PartitionData proposal = new AlterPartitionRequestData.PartitionData()
                .setPartitionIndex(0).setPartitionEpoch(cluster.get("a", 0).partitionEpoch())
                .setNewIsrWithEpochs(
                        List.of(new BrokerState().setBrokerId(1), new BrokerState().setBrokerId(3)));
        cluster.apply(new AlterPartition().decide(
                cluster.image, new AlterPartitionRequestData().setBrokerId(1)
                        .setBrokerEpoch(cluster.epoch(1))
                        .setTopics(List.of(new AlterPartitionRequestData.TopicData()
                                .setTopicId(TestCluster.id("a")).setPartitions(List.of(proposal)))),
                cluster.context()).records());
        assertThat(state()).isEqualTo("1 2 3 / isr 1 3 / leader 3");
    }

    /** The new process has the same log, so the replica is not lost, and stays damaged until it was checked. */
    @Test
    void aRestartOfTheBrokerKeepsTheLogAndTheDamage() {
        cluster.partition("a", 1);
        reportDamage(1);
        BrokerImage before = cluster.broker(1);
        for (boolean isClean : new boolean[] {true, false}) {
            cluster.run(new RegisterBrokerSweep(cluster.image,
                    before.registration().toBuilder().setFenced(true).build(), isClean));
            cluster.run(new UnfenceSweep(1, cluster.epoch(1)));
            assertThat(state()).isEqualTo("1 / isr 1 / leader 1");
            assertThat(cluster.get("a", 0).isDamaged(1)).isTrue();
        }
    }

    @Test
    void aLostLogIsNotJustDamaged() {
        cluster.partition("a", "1 2 3 / isr 2 3 / leader 2");
        report(1, ReplicaDirectories.LOST);
        reportDamage(1);
        assertThat(cluster.get("a", 0).directory(1)).isEqualTo(ReplicaDirectories.LOST);
    }

    @Test
    void aFailedLogDirectoryRemovesADamagedReplicaFromTheIsr() {
        cluster.partition("a", 1, 2, 3);
        reportDamage(2);
        Uuid directory = cluster.broker(2).logDirectories().getFirst();
        report(2, directory);
        List<MetadataRecord> records = cluster
                .step(new LoseDirectoriesSweep(2, cluster.epoch(2), Set.of(directory)));
        assertThat(records).hasSize(2);
        assertThat(state()).isEqualTo("1 2 3 / isr 1 3 / leader 1");
    }
}
