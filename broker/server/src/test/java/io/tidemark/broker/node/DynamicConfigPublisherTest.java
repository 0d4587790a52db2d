package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class DynamicConfigPublisherTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final NodeConfig node = NodeConfigs.of("");
    private final Deque<Runnable> lookups = new ArrayDeque<>();
    private final List<Integer> published = new ArrayList<>();
    private DynamicBrokerConfig inForce = config(Map.of());
    private boolean isFull;

    private final DynamicConfigPublisher publisher = new DynamicConfigPublisher(scheduler.shard("a"),
            task -> {
                if (isFull)
                    throw new RejectedExecutionException("full");
                lookups.add(task);
            }, () -> inForce, config -> ConnectionLimits.of(config, node.listeners()),
            limits -> published.add(limits.ofAll().open()));

    private DynamicBrokerConfig config(Map<String, String> cluster) {
        return new DynamicBrokerConfig(node, Map.of(), cluster);
    }

    private void set(Map<String, String> cluster) {
        inForce = config(cluster);
        publisher.onDelta(ClusterImage.EMPTY.replay(List.of(), 1));
    }

    @Test
    void eachChangeIsAppliedOnce() {
        set(Map.of("max.connections", "5"));
        set(Map.of("max.connections", "5"));
        assertThat(lookups).hasSize(1);
        lookups.remove().run();
        scheduler.runUntilIdle(100);
        assertThat(published).containsExactly(5);
    }

    @Test
    void slowLookupDoesNotRestoreOldConfigs() {
        set(Map.of("max.connections", "5"));
        set(Map.of("max.connections", "6"));
        lookups.removeLast().run();
        lookups.remove().run();
        scheduler.runUntilIdle(100);
        assertThat(published).containsExactly(6);
    }

    @Test
    void rejectedChangeIsRetried() {
        isFull = true;
        set(Map.of("max.connections", "5"));
        isFull = false;
        scheduler.runForMs(2_000, 100);
        lookups.remove().run();
        scheduler.runUntilIdle(100);
        assertThat(published).containsExactly(5);
    }
}
