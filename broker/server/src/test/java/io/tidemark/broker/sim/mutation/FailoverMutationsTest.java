package io.tidemark.broker.sim.mutation;

import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.mutation.Mutation;
import io.tidemark.sim.mutation.MutationSearch;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each mechanism of the lease and of replacement is needed for a promise of the contract. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
@Campaign.Only
class FailoverMutationsTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it.
    Path patched;

    static List<Mutation> mutations() {
        String text = System.getProperty("mutation", "");
        return FailoverMutations.ALL.stream().filter(each -> each.toString().contains(text)).toList();
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void isCaught(Mutation mutation) throws Exception {
        MutationSearch.requireCaught(mutation, patched);
    }
}
