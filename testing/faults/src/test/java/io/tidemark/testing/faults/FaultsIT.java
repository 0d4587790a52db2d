package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.faults.machine.ClusterLayout;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeSoftware;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A short run of {@code scripts/faults} with the usual faults. Each run has another seed, and so other faults and other
 * workloads; {@code -Dseed=K} repeats one.
 */
class FaultsIT {
    private static final ClusterLayout NODES = ClusterLayout.of(3);
    private static final Duration DURATION = Duration.ofSeconds(15);
    /** Each workload is a JVM, and to start all of them takes longer than the faults last. */
    private static final int FURTHER_WORKLOADS = 3;

    /** Returns transactions, which both write and read, and some other workloads. */
    private static List<FaultWorkload> workloads(long seed) {
        List<FaultWorkload> others = new ArrayList<>(FaultWorkload.usual());
        others.remove(FaultWorkload.TRANSACTIONS);
        Collections.shuffle(others, new Random(seed));
        return Stream.concat(Stream.of(FaultWorkload.TRANSACTIONS), others.stream().limit(FURTHER_WORKLOADS))
                .toList();
    }

    @Test
    void noPromiseIsBrokenUnderMixedFaults() throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        RunOptions options = new RunOptions(NodeSoftware.BUILT, FaultCluster.assumePlatform(), NODES,
                DURATION,
                RunOptions.usualFaults(NODES), workloads(seed), Set.of(ExtraWorkload.REGISTRY), seed,
                Integer.getInteger("shards"),
                null, Map.of());

        try (FaultRun run = FaultRun.create(options, options.equipment(), FaultCluster.RUNS)) {
            String command = run.options().command();
            System.out.println("Repeat it with: " + command);
            run.start();
            run.injectRounds();
            RunVerdict verdict = run.finish().verdict();

            assertThat(verdict.broken()).as(String.join("\n", verdict.lines()) + "\n" + command).isZero();
        }
    }
}
