package io.tidemark.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.Namespaces;
import io.tidemark.testing.faults.injection.FaultKind;
import io.tidemark.testing.faults.machine.Equipment;
import io.tidemark.testing.faults.machine.Product;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * A short run of {@code scripts/faults} with all kinds of faults that need nothing but network namespaces. Each run has
 * another seed; {@code -Dseed=K} repeats one.
 */
class FaultsIT {
    private static final int NODES = 3;
    private static final Duration DURATION = Duration.ofSeconds(45);

    @Test
    void noPromiseIsBrokenUnderMixedFaults() throws Exception {
        try {
            Namespaces.make(1).close();
        } catch (IOException notHere) {
            Assumptions.abort(String.valueOf(notHere.getMessage()));
        }
        List<FaultKind> kinds = Arrays.stream(FaultKind.values())
                .filter(each -> each.isUsual() && each.equipment().stream().allMatch(Equipment::isOfNetwork))
                .toList();
        RunOptions options = new RunOptions(Product.TIDEMARK, false, NODES, DURATION, kinds,
                RunOptions.ALL_WORKLOADS,
                Long.getLong("seed", System.nanoTime()), Map.of());
        System.out.println("Repeat it with: " + options.command());
        RunVerdict verdict = FaultRun.run(options, ChosenServers.INSTALLATION.resolveSibling("faults"))
                .verdict();
        assertThat(verdict.broken()).as(String.join("\n", verdict.lines()) + "\n" + options.command())
                .isZero();
    }
}
