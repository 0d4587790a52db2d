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

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.process("broker").shard("shard");
    private final List<Integer> ran = new ArrayList<>();
    private boolean isExpected = true;
    private final LogWaiters waiters = new LogWaiters(shard, _ -> isExpected);

    @Test
    void noWriteWaitsBeyondTheLimit() {
        add(1);
        passMs(LogWaiters.MAX_WAIT_MS - 1_000);
        add(2);
        assertThat(ran).isEmpty();
        passMs(2_000);
        assertThat(ran).containsExactly(1, 2);
    }

    @Test
    void writesWithoutAcksOutwaitTheOthers() {
        add(1, false);
        add(2);
        passMs(LogWaiters.MAX_WAIT_WITHOUT_ACKS_MS - 1_000);
        assertThat(ran).containsExactly(2);
        passMs(2_000);
        assertThat(ran).containsExactly(2, 1);
    }

    @Test
    void releaseRunsWritesWithAndWithoutAcks() {
        add(1, false);
        add(2);
        shard.run(() -> waiters.release(PARTITION));
        assertThat(ran).containsExactlyInAnyOrder(1, 2);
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
        passMs(LogWaiters.MAX_WAIT_MS / 2);
        shard.run(() -> waiters.release(PARTITION));
        add(2);
        passMs(LogWaiters.MAX_WAIT_MS - 1_000);
        assertThat(ran).containsExactly(1);
    }

    private boolean add(int write) {
        return add(write, true);
    }

    private boolean add(int write, boolean hasAcks) {
        return shard.call(() -> waiters.add(PARTITION, hasAcks, () -> ran.add(write)));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms, 1_000_000);
    }
}
