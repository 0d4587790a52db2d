package io.tidemark.broker.sim.mutation;

import io.tidemark.broker.sim.SeedRunner;
import io.tidemark.replication.flow.SimulatedWrite;
import io.tidemark.sim.mutation.Mutation;
import io.tidemark.sim.mutation.StaleChanges;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MutationsApplyTest {
    /** The list includes the bugs of mirrors and of the scheduler. */
    @Test
    void eachBugOfClustersAppliesToTheSource() throws IOException {
        StaleChanges.requireNone(ClusterMutations.ALL, Mutation::change);
    }

    @Test
    void eachBugOfFailoversAppliesToTheSource() throws IOException {
        StaleChanges.requireNone(FailoverMutations.ALL, Mutation::change);
    }

    @Test
    void eachChangeThatMakesARareCaseCommonAppliesToTheSource() throws IOException {
        StaleChanges.requireNone(
                List.of(ClusterMutations.FEW_EPOCHS, SimulatedWrite.withSmallWindows(SeedRunner.class)),
                Mutation::change);
    }
}
