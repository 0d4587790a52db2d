package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.Campaign;
import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeSoftware;
import io.tidemark.testing.faults.rack.RackChecks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run of {@code scripts/faults --racks}. Each run has another seed; {@code -Dseed=K} repeats one. */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class RacksIT {
    private static final Duration DURATION = Duration.ofMinutes(3);
    /** Between them they use the internal topics of groups, transactions and share groups. */
    private static final List<FaultWorkload> WORKLOADS = List.of(FaultWorkload.IDEMPOTENT,
            FaultWorkload.TRANSACTIONS, FaultWorkload.CONSUMER, FaultWorkload.SHARE);

    @Test
    void writesGoOnAndNoPromiseIsBrokenWhileRacksAreLost() throws Exception {
        RunOptions options = new RunOptions(NodeSoftware.BUILT, FaultCluster.assumePlatform(),
                ClusterLayout.RACKS, DURATION, RunOptions.usualFaults(ClusterLayout.RACKS), WORKLOADS,
                Set.of(), Long.getLong("seed", System.nanoTime()), Integer.getInteger("shards"),
                null, Map.of());

        try (FaultRun run = FaultRun.create(options, options.equipment(), FaultCluster.RUNS)) {
            System.out.println("Repeat it with: " + run.options().command());
            run.start();
            run.injectRounds();
            RunVerdict verdict = run.finish().verdict();
            verdict.lines().forEach(System.out::println);

            assertThat(verdict.broken()).as(String.join("\n", verdict.lines())).isZero();
            assertThat(verdict.coverage()).containsKey(RackChecks.LOSSES);
            assertThat(verdict.coverage().get(RackChecks.PLACEMENT)).contains("__consumer_offsets",
                    "__transaction_state", "__share_group_state");
        }
    }
}
