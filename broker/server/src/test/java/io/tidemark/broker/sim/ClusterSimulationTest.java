package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.directory.RecordLoss;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Clusters of three and of five brokers lose nothing that they have acknowledged, whatever faults occur.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class ClusterSimulationTest {
    private long crashes;
    private long reassignments;
    private long acknowledged;

    @Test
    void threeBrokersKeepWhatWasAcknowledgedOrRead() {
        run(3);
    }

    @Test
    void fiveBrokersKeepWhatWasAcknowledgedOrRead() {
        run(5);
    }

    @Test
    void aPowerFailureOfAllBrokersLosesNothingThatOneOfThemHasOnItsDisk() {
        Seeds.forEach(30, 1_000, seed -> new ClusterWorld(seed, 3).runWithPowerFailure());
    }

    @Test
    void aReplicaLeadsAfterAPowerFailureByWhatItHasSyncedAndNotByItsSettings() {
        Seeds.forEach(20, 1_000, new SeedRunner.OfChangingSyncs()::accept);
    }

    @Test
    void twoOfThreeBrokersServeEverythingAcknowledgedAfterABlackout() {
        Seeds.forEach(10, 1_000, new SeedRunner.OfBlackout()::accept);
    }

    @Test
    void aVolumeThatIsRestoredFromASnapshotAfterABlackoutLosesNothing() {
        Seeds.forEach(10, 1_000, new SeedRunner.OfRestoredSnapshot()::accept);
    }

    @Test
    void sameSeedGivesSameHistory() {
        ClusterWorld one = new ClusterWorld(1, 3);
        one.run();
        ClusterWorld again = new ClusterWorld(1, 3);
        again.run();
        assertThat(again.scheduler.fingerprint()).isEqualTo(one.scheduler.fingerprint());
    }

    private void run(int brokers) {
        Seeds.forEach(60, 5_000, seed -> {
            ClusterWorld world = new ClusterWorld(seed, brokers);
            world.run();
            assertNoLossIsReported(world);
            crashes += world.crashes();
            reassignments += world.reassignments();
            acknowledged += world.acknowledged();
        });
        System.err.println("cluster of " + brokers + ": " + crashes + " crashes, " + reassignments
                + " reassignments, " + acknowledged + " records acknowledged");
        assertThat(acknowledged).isPositive();
    }

    /** Without flushing, a broker that has lost power reports what it has copied back, or cannot rule out. */
    private static void assertNoLossIsReported(ClusterWorld world) {
        for (ClusterBroker broker : world.brokers()) {
            assertThat(Objects.requireNonNull(broker.incarnation()).store.losses().all())
                    .as("the losses of broker %s", broker.id).map(Map.Entry::getValue)
                    .filteredOn(each -> !each.isSuspicion())
                    .allMatch(each -> !world.seed.flushAll() && each.state() != RecordLoss.State.LOST);
        }
    }
}
