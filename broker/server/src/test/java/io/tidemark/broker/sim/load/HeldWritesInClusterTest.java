package io.tidemark.broker.sim.load;

import io.tidemark.broker.sim.SeedRunner;
import io.tidemark.replication.flow.SimulatedWrite;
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

/** The invariants of the simulations with faults also hold while writes are held back. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class HeldWritesInClusterTest {
    @Test
    void clustersKeepWhatWasAcknowledgedOrRead(@TempDir Path patched) throws Exception {
        run(HeldProducers.Runner.class, 12, patched);
    }

    @Test
    void transactionsTakeEffectAsAWholeOrNotAtAll(@TempDir Path patched) throws Exception {
        run(SeedRunner.OfTransactions.class, 3, patched);
    }

    private static void run(Class<? extends LongConsumer> runner, int seeds, Path patched) throws Exception {
        LongConsumer simulation = new MutatedProduct(SimulatedWrite.withSmallWindows(runner).change(),
                patched)
                .simulation(runner);
        Seeds.forEach(seeds, 2_000, simulation::accept);
    }
}
