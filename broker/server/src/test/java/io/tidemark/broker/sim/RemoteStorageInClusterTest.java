package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Clusters whose old segments are in remote storage lose nothing, whatever faults occur there and among the brokers.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class RemoteStorageInClusterTest {
    private long crashes;
    private long failures;
    private long remoteReads;

    @Test
    void recordsStayReadableWhereverTheyAre() {
        Seeds.forEach(20, 5_000, seed -> {
            TieredClients clients = new TieredClients();
            ClusterWorld world = new ClusterWorld(seed, clients);
            world.run();
            crashes += world.crashes();
            failures += world.remoteStorage().failures();
            remoteReads += clients.remoteReads();
        });
        System.err.println("remote storage: " + crashes + " crashes, " + failures + " failed requests, "
                + remoteReads + " records read from it");
        assertThat(remoteReads).isPositive();
        assertThat(failures).isPositive();
    }

    @Test
    void aRetryOfABatchThatHasLeftTheDisksIsNotStoredAgain() {
        Seeds.forEach(10, 5_000, new SeedRunner.OfLateRetries()::accept);
    }

    @Test
    void theNewestRecordOfEachKeyStaysWhileDisksAndStoreAreCompacted() {
        Seeds.forEach(10, 5_000, seed -> {
            CompactedTieredClients clients = new CompactedTieredClients();
            new ClusterWorld(seed, clients).run();
            remoteReads += clients.remoteReads();
        });
        assertThat(remoteReads).isPositive();
    }
}
