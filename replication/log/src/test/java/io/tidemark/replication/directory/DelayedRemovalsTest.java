package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.slf4j.LoggerFactory;

class DelayedRemovalsTest {
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(DelayedRemovals.class);

    @AfterEach
    void enableLog() {
        LOG.setLevel(null);
    }

    @LevelCost.Check
    void theCostOfADelayedRemovalStaysLevel() {
        LOG.setLevel(Level.OFF);
        DelayedRemovals removals = new DelayedRemovals(new SimulatedDisk(1), Path.of("/"));
        SeededRandomness random = new SeededRandomness(1);
        LevelCost.require(DelayedRemovals.MAX_LOGS, i -> {
            removals.add(PartitionDirectoryName.toDeleteAt(new TopicPartition("orders", i), i + 1L, random));
            try {
                removals.removeDue(0, 0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(removals.isEmpty()).isFalse();
    }
}
