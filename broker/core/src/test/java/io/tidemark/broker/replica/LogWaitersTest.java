package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class LogWaitersTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(1, 1), 0, "t");

    private static final int TIMEOUT_MS = 20_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.process("broker").shard("shard");
    private final List<Integer> ran = new ArrayList<>();
    private boolean isExpected = true;
    private final LogWaiters waiters = new LogWaiters(shard, scheduler.clock(), _ -> isExpected);

    @Test
    void eachWriteWaitsUntilItsOwnDeadline() {
        add(1, 2 * TIMEOUT_MS);
        add(2);
        passMs(TIMEOUT_MS - 1);
        assertThat(ran).isEmpty();
        passMs(1);
        assertThat(ran).containsExactly(2);
        passMs(TIMEOUT_MS);
        assertThat(ran).containsExactly(2, 1);
    }

    @Test
    void releaseRunsTheWritesInTheirOrder() {
        add(1, 2 * TIMEOUT_MS);
        add(2);
        shard.run(() -> waiters.release(PARTITION));
        assertThat(ran).containsExactly(1, 2);
    }

    @Test
    void writesStopWaitingForALogThatIsNoLongerExpected() {
        add(1);
        isExpected = false;
        assertThat(add(2)).isFalse();
        passMs(2 * LogWaiters.CHECK_INTERVAL_MS);
        assertThat(ran).containsExactly(1);
    }

    @Test
    void aReleaseDoesNotShortenTheWaitOfLaterWrites() {
        add(1);
        passMs(TIMEOUT_MS / 2);
        shard.run(() -> waiters.release(PARTITION));
        add(2);
        passMs(TIMEOUT_MS - 1_000);
        assertThat(ran).containsExactly(1);
    }

    private boolean add(int write) {
        return add(write, TIMEOUT_MS);
    }

    private boolean add(int write, int timeoutMs) {
        long deadlineMs = scheduler.clock().monotonicMs() + timeoutMs;
        return shard.call(() -> waiters.add(PARTITION, deadlineMs, () -> ran.add(write)));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 1_000_000);
    }
}
