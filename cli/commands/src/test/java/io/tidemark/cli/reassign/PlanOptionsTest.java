package io.tidemark.cli.reassign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class PlanOptionsTest {
    /** Other commands take {@code --brokers} for the servers to connect to. */
    @Test
    void brokersAreThoseThatGetReplicas() {
        for (Callable<Integer> command : List.<Callable<Integer>>of(new PlanCommand(),
                new RunPlanCommand())) {
            Set<Integer> brokers = new CommandLine(command).parseArgs("--brokers", "1,2,4")
                    .matchedOptionValue("--brokers", Set.of());
            assertThat(brokers).containsExactly(1, 2, 4);
        }
    }
}
