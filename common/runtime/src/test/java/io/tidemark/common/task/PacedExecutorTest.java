package io.tidemark.common.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PacedExecutorTest {
    @Test
    void aLaterTaskOfTheShardWaitsForOnlyAFewOfManyWhichAllRunInOrder() {
        SimulatedScheduler scheduler = new SimulatedScheduler(1);
        SimulatedShard shard = scheduler.shard("shard");
        PacedExecutor paced = new PacedExecutor(shard);
        List<Integer> all = IntStream.range(0, 1_000).boxed().toList();
        List<Integer> ran = new ArrayList<>();
        AtomicInteger before = new AtomicInteger(-1);
        all.forEach(each -> paced.execute(() -> ran.add(each)));
        shard.execute(() -> before.set(ran.size()));
        scheduler.runForMs(1, 10_000);
        assertThat(before).hasValue(PacedExecutor.MAX_QUEUED);
        assertThat(ran).isEqualTo(all);
    }
}
