package io.tidemark.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.Shard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShardSlicesTest {
    private static final int ITEMS = 3 * ShardSlices.SLICE + 1;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start(1, faults);
    private final Shard shard = shards.shard(0);

    @AfterEach
    void close() throws InterruptedException {
        shards.close(1_000);
        faults.assertNothingBroken();
    }

    @Test
    void theShardDoesItsOtherWorkBetweenTwoSlices() throws InterruptedException {
        List<Integer> items = new ArrayList<>(IntStream.range(0, ITEMS).boxed().toList());
        List<Integer> readBefore = new ArrayList<>();
        List<Integer> rows = ShardSlices.read(shard, () -> items, (Integer item, List<Integer> some) -> {
            shard.requireOwner(items);
            if (item == 0) {
                // What another client wants meanwhile, and what changes the items.
                shard.execute(() -> readBefore.add(some.size()));
                shard.execute(items::clear);
            }
            if (item % 2 == 0)
                some.add(item);
        });

        assertThat(rows).isEqualTo(IntStream.range(0, ITEMS).filter(each -> each % 2 == 0).boxed().toList());
        assertThat(readBefore).containsExactly(ShardSlices.SLICE / 2);
    }

    @Test
    void aFailureReachesTheCallerAndNotTheShard() {
        assertThatThrownBy(() -> ShardSlices.read(shard, () -> List.of(1), (_, _) -> {
            throw new IllegalArgumentException("wrong");
        })).hasRootCauseMessage("wrong");
    }

    @Test
    void aClosedShardRefuses() throws InterruptedException {
        shards.close(1_000);

        assertThatThrownBy(() -> ShardSlices.read(shard, List::of, (_, _) -> {}))
                .isInstanceOf(RejectedExecutionException.class);
    }
}
