package io.tidemark.replication.mutation;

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

/** The simulations of logs detect the kinds of bugs that they are made for. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
@Campaign.Only
class LogMutationsTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // JUnit sets it.
    Path patched;

    static List<Mutation> mutations() {
        return LogMutations.ALL;
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void isCaught(Mutation mutation) throws Exception {
        MutationSearch.requireCaught(mutation, patched);
    }
}
