package io.tidemark.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sim.mutation.ClusterMutations;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.mutation.MutatedProduct;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Transactions on a cluster are atomic, and none hangs, whatever faults occur.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class TransactionsInClusterTest {
    private long crashes;
    private long committed;
    private long aborted;

    @Test
    void transactionsAreAtomic() {
        Seeds.forEach(20, 5_000, this::run);
        System.err.println("transactions in clusters: " + crashes + " crashes, " + committed
                + " committed, " + aborted + " not");
        assertThat(committed).isPositive();
    }

    private void run(long seed) {
        TransactionalClients clients = new TransactionalClients();
        ClusterWorld world = new ClusterWorld(seed, clients);
        world.run();
        crashes += world.crashes();
        committed += clients.committed();
        aborted += clients.aborted();
    }

    @Test
    void transactionsAreAtomicWhenProducersRunOutOfEpochs(@TempDir Path patched) throws Exception {
        LongConsumer runner = new MutatedProduct(ClusterMutations.FEW_EPOCHS.change(), patched)
                .simulation(SeedRunner.OfTransactions.class);
        Seeds.forEach(10, 5_000, runner::accept);
    }
}
