package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.system.EventLoopShard;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedClock;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(30)
class StuckShardDetectorTest {
    private static final int TASKS = 3;

    @RegisterExtension
    final LoggedLines log = new LoggedLines(StuckShardDetector.class);

    private final ShardGroup shards = ShardGroup.start(2, new FailingFaultHandler());
    private final SimulatedClock clock = new SimulatedClock();
    private final AtomicLong cpuNanos = new AtomicLong();
    private final StuckShardDetector detector = new StuckShardDetector(shards.all(), clock,
            _ -> cpuNanos.get());
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);

    @AfterEach
    void close() throws InterruptedException {
        mayEnd.release(TASKS);
        assertThat(shards.close(10_000)).isTrue();
    }

    private void blockSecondShard() {
        for (int task = 0; task < TASKS; task++) {
            shards.shard(1).execute(() -> {
                begun.release();
                mayEnd.acquireUninterruptibly();
            });
        }
    }

    private long stuckMsAfter(long ms) {
        drain(shards.shard(0));
        clock.advanceMs(ms);
        return detector.check();
    }

    @Test
    void idleShardsMakeProgress() {
        for (int round = 0; round < 3; round++) {
            assertThat(stuckMsAfter(500)).isZero();
            drain(shards.shard(1));
        }
    }

    @Test
    void aShardMakesProgressWithEachTaskHoweverLongItsQueue() {
        blockSecondShard();
        for (int task = 0; task < TASKS; task++) {
            begun.acquireUninterruptibly();
            assertThat(stuckMsAfter(500)).as("a task has ended").isZero();
            assertThat(stuckMsAfter(500)).isEqualTo(500);
            assertThat(shards.all()).filteredOn(detector::isStuck).containsExactly(shards.shard(1));
            mayEnd.release();
        }
    }

    @Test
    void onlyAnEmptiedQueueIsDrained() {
        blockSecondShard();
        Semaphore drained = new Semaphore(0);
        detector.whenDrained(drained::release);
        for (int task = 0; task < TASKS; task++) {
            begun.acquireUninterruptibly();
            assertThat(drained.availablePermits()).isZero();
            mayEnd.release();
        }
        drained.acquireUninterruptibly();
    }

    @Test
    void theWarningNamesThePlaceInOneLineSinceTheLogReplacesLineBreaks() {
        blockSecondShard();
        begun.acquireUninterruptibly();
        for (int check = 0; check < 3; check++)
            stuckMsAfter(StuckShardDetector.WARN_AFTER_MS);
        assertThat(log.messages()).singleElement().asString().hasLineCount(1).contains(getClass().getName());
    }

    @Test
    void aTaskThatUsesTheCpuIsStuckOnlyAfterALongTime() {
        blockSecondShard();
        begun.acquireUninterruptibly();
        for (long ms = 0; ms <= StuckShardDetector.MAX_TASK_MS; ms += 500) {
            cpuNanos.incrementAndGet();
            assertThat(stuckMsAfter(500)).isEqualTo(ms < StuckShardDetector.MAX_TASK_MS ? 0 : 500);
        }
    }

    private static void drain(EventLoopShard shard) {
        Semaphore done = new Semaphore(0);
        shard.execute(done::release);
        done.acquireUninterruptibly();
    }
}
