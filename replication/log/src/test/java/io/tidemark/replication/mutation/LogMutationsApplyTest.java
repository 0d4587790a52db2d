package io.tidemark.replication.mutation;

import io.tidemark.sim.mutation.Mutation;
import io.tidemark.sim.mutation.StaleChanges;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class LogMutationsApplyTest {
    @Test
    void eachBugAppliesToTheSource() throws IOException {
        StaleChanges.requireNone(LogMutations.ALL, Mutation::change);
    }
}
