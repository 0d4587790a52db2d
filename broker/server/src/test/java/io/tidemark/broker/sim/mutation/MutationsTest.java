package io.tidemark.broker.sim.mutation;

import io.tidemark.broker.sim.SeedRunner;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import io.tidemark.sim.mutation.MutatedProduct;
import io.tidemark.sim.mutation.Mutation;
import io.tidemark.sim.mutation.MutationSearch;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulations of clusters and groups detect the kinds of bugs that they are made for. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
@Campaign.Only
class MutationsTest {
    private static final int SEEDS_WITHOUT = 10;
    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it.
    Path patched;

    static List<Mutation> mutations() {
        String text = System.getProperty("mutation", "");
        return ClusterMutations.ALL.stream().filter(each -> each.toString().contains(text)).toList();
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void isCaught(Mutation mutation) throws Exception {
        MutationSearch.requireCaught(mutation, patched);
    }

    @Test
    void withoutAMutationNothingIsCaught() throws Exception {
        LongConsumer simulation = new MutatedProduct(null, patched).simulation(SeedRunner.class);
        Seeds.forEach(SEEDS_WITHOUT, simulation::accept);
    }
}
