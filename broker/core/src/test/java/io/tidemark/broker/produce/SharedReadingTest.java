package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedReadingTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);

    private List<CompletableFuture<Integer>> addThreeHalfBundles(SpareThreads threads) {
        SharedReading reading = new SharedReading(scheduler.shard("shard"), threads);
        return IntStream.range(0, 3).mapToObj(i -> reading.add(SharedReading.BUNDLE_NANOS / 2, () -> i))
                .toList();
    }

    @Test
    void fullBundleGoesToAThreadAndTheShardReadsTheRest() {
        List<Runnable> handedOver = new ArrayList<>();
        var results = addThreeHalfBundles(handedOver::add);
        scheduler.runUntilIdle(10);
        assertThat(results).map(CompletableFuture::isDone).containsExactly(false, false, true);
        assertThat(handedOver).hasSize(1);

        handedOver.getFirst().run();
        assertThat(results).map(CompletableFuture::resultNow).containsExactly(0, 1, 2);
    }

    @Test
    void shardReadsABundleAtOnceIfTheThreadsAreFull() {
        assertThat(addThreeHalfBundles(SpareThreads.NONE)).map(CompletableFuture::isDone)
                .containsExactly(true, true, false);
    }
}
