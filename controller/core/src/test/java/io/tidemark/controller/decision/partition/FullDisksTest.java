package io.tidemark.controller.decision.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ReplicaDirectories;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Replicas whose brokers report that their disks are full. */
class FullDisksTest {
    private final TestCluster cluster = new TestCluster(3);

    @BeforeEach
    void createPartition() {
        cluster.topic("a");
        cluster.partition("a", 1, 2, 3);
    }

    private void report(int broker, Uuid directory) {
        cluster.apply(new AssignReplicasToDirs().decide(cluster.image,
                DirectoryReports.of(broker, cluster.epoch(broker), directory, TestCluster.id("a"), 0),
                cluster.context()).records());
        cluster.run(new PreferredLeaderSweep());
    }

    private int leader() {
        return cluster.get("a", 0).leader();
    }

    @Test
    void thePreferredLeaderComesBackOnceThereIsRealRoom() {
        report(1, ReplicaDirectories.FULL);
        assertThat(leader()).isEqualTo(2);
        report(1, ReplicaDirectories.REFILLING);
        assertThat(leader()).isEqualTo(2);
        report(1, ReplicaDirectories.UNMARKED);
        assertThat(leader()).isEqualTo(1);
    }

    @Test
    void leadershipDoesNotWanderOverFullDisks() {
        report(3, ReplicaDirectories.FULL);
        report(2, ReplicaDirectories.FULL);
        int epoch = cluster.get("a", 0).leaderEpoch();
        report(1, ReplicaDirectories.FULL);
        assertThat(leader()).isEqualTo(1);
        assertThat(cluster.get("a", 0).leaderEpoch()).isEqualTo(epoch);
        report(3, ReplicaDirectories.REFILLING);
        assertThat(leader()).as("it has some room, the others have none").isEqualTo(3);
    }

    @Test
    void theDirectoryIsNotKeptAfterwards() {
        report(1, ReplicaDirectories.FULL);
        report(2, ReplicaDirectories.FULL);
        report(2, ReplicaDirectories.UNMARKED);
        assertThat(cluster.get("a", 0).directory(2)).isEqualTo(Uuid.ZERO_UUID);
        report(1, ReplicaDirectories.UNMARKED);
        assertThat(cluster.get("a", 0).directories().isUnknown()).isTrue();
    }

    /** The mark does not depend on where the log is, so the new process may have it. */
    @Test
    void aRestartOfTheBrokerKeepsTheLogAndTheMark() {
        report(1, ReplicaDirectories.FULL);
        cluster.run(new RegisterBrokerSweep(cluster.image,
                cluster.broker(1).registration().toBuilder().setFenced(true).build(), true));
        assertThat(cluster.get("a", 0).directory(1)).isEqualTo(ReplicaDirectories.FULL);
    }

    @Test
    void aFailedLogDirectoryRemovesAReplicaThatWasFull() {
        report(2, ReplicaDirectories.FULL);
        Uuid directory = cluster.broker(2).logDirectories().getFirst();
        report(2, directory);
        cluster.run(new LoseDirectoriesSweep(2, cluster.epoch(2), Set.of(directory)));
        assertThat(cluster.describe("a", 0)).isEqualTo("1 2 3 / isr 1 3 / leader 1");
    }

    @Test
    void aFullReplicaThatStopsIsReplacedByAnother() {
        report(2, ReplicaDirectories.FULL);
        cluster.run(new FenceBrokerSweep(1, cluster.epoch(1)));
        assertThat(cluster.describe("a", 0)).isEqualTo("1 2 3 / isr 2 3 / leader 3");
    }
}
