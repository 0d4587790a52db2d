package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.broker.placement.ShardPlacement;
import io.tidemark.common.budget.MemoryBudgets;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerLogsTest {
    @Test
    void startNamesTheCauseIfTheOnlyDirectoryFailsWhileItsLogsAreOpened(@TempDir Path root) throws Exception {
        NodeConfig config = UnstartedServices.config(root);
        Disk readOnly = new ForwardingDisk(OsDisk.INSTANCE) {
            @Override
            public void rename(Path from, Path to) throws IOException {
                if (to.toString().endsWith("-checkpoint"))
                    throw new AccessDeniedException(to.toString());
                super.rename(from, to);
            }
        };
        NodeEnvironment environment = new NodeEnvironment(readOnly, SystemClock.INSTANCE,
                new SeededRandomness(1), new FailingFaultHandler(), LogLevels.NONE, "1.0", new StopRequest());
        ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
        try {
            assertThatThrownBy(() -> BrokerLogs.open(config, environment, shards.all(),
                    new ShardPlacement(1, 1, _ -> 0), MemoryBudgets.unlimited(), "cluster"))
                    .isInstanceOf(NodeStartException.class).hasMessageContaining("permission denied");
        } finally {
            shards.close(10_000);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"all shards share the descriptors, 20000, 1000000000, 4, 937",
        "a small heap limits them, 1000000, 12940000, 1, 1000", "some are always open, 40, 0, 2, 16"})
    void openSegmentsFitIntoTheDescriptorsAndTheHeap(String claim, long files, long budgetBytes, int shards,
            int expected) {
        assertThat(BrokerLogs.maxOpenSegments(OptionalLong.of(files), budgetBytes, shards))
                .isEqualTo(expected);
    }
}
