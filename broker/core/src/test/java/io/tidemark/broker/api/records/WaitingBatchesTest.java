package io.tidemark.broker.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitingBatchesTest {
    @Test
    void queueIsFullAtItsBoundAndGoneOnceItsBatchesHaveContinued() {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        WaitingBatches<String> waiting = new WaitingBatches<>(scheduler.shard("shard"));
        CompletableFuture<String> result = new CompletableFuture<>();
        List<Integer> continued = new ArrayList<>();
        IntStream.range(0, WaitingBatches.MAX_WAITING).forEach(batch -> {
            assertThat(waiting.isFull("hot")).isFalse();
            waiting.add("hot", result, () -> continued.add(batch));
        });
        assertThat(waiting.isFull("hot")).isTrue();
        assertThat(waiting.isFull("other")).isFalse();

        result.complete("read");
        scheduler.runUntilIdle(2L * WaitingBatches.MAX_WAITING);
        assertThat(continued).hasSize(WaitingBatches.MAX_WAITING).isSorted();
        assertThat(waiting.isEmpty()).isTrue();
    }
}
