package io.tidemark.common.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeadlineTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("shard");
    private final long startMs = scheduler.clock().monotonicMs();
    private final List<Long> expiredMs = new ArrayList<>();
    private final Deadline deadline = new Deadline(shard, scheduler.clock(),
            () -> expiredMs.add(scheduler.clock().monotonicMs() - startMs));

    @Test
    void theEarliestOfSeveralTimesCountsOnce() {
        shard.run(() -> List.of(500, 100, 300).forEach(deadline::expireWithin));
        passMs(1_000);

        assertThat(expiredMs).containsExactly(100L);
    }

    @Test
    void theTimerOfAClearedDeadlineDoesNotEndALaterOne() {
        shard.run(() -> deadline.expireWithin(100));
        passMs(60);
        shard.run(deadline::clear);
        shard.run(() -> deadline.expireWithin(100));
        passMs(1_000);

        assertThat(expiredMs).containsExactly(160L);
    }

    @Test
    void aClearedOrClosedDeadlineDoesNotExpireAndCanBeSetAgain() {
        for (Runnable end : List.<Runnable>of(deadline::clear, deadline::close)) {
            shard.run(() -> deadline.expireWithin(100));
            shard.run(end);
            passMs(500);
        }
        shard.run(() -> deadline.expireWithin(100));
        passMs(500);

        assertThat(expiredMs).containsExactly(1_100L);
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 1_000);
    }
}
