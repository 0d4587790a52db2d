package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.EventLoopShard;
import io.tidemark.common.port.ShardGroup;
import io.tidemark.common.port.SystemClock;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.LoggedLines;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class StuckShardDetectorTest {
    private static final int TASKS = 3;

    @RegisterExtension
    final LoggedLines log = new LoggedLines(StuckShardDetector.class);

    private final ShardGroup shards = ShardGroup.start(2, new FailingFaultHandler());
    private final StuckShardDetector detector = new StuckShardDetector(shards.all(), SystemClock.INSTANCE);
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore mayEnd = new Semaphore(0);

    @AfterEach
    void close() throws InterruptedException {
        mayEnd.release(TASKS);
        assertThat(shards.close(10_000)).isTrue();
    }

    @Test
    void idleShardsMakeProgress() {
        for (int round = 0; round < 3; round++) {
            assertThat(detector.checkProgress()).isTrue();
            shards.all().forEach(StuckShardDetectorTest::drain);
        }
    }

    @Test
    void aShardMakesProgressWithEachTaskHoweverLongItsQueue() {
        for (int task = 0; task < TASKS; task++) {
            shards.shard(1).execute(() -> {
                begun.release();
                mayEnd.acquireUninterruptibly();
            });
        }
        for (int task = 0; task < TASKS; task++) {
            begun.acquireUninterruptibly();
            assertThat(detector.checkProgress()).as("a task has ended").isTrue();
            drain(shards.shard(0));
            assertThat(detector.checkProgress()).as("the second shard is stuck").isFalse();
            mayEnd.release();
        }
    }

    @Test
    void afterAFencingOnlyAnEmptiedQueueIsProgress() {
        for (int task = 0; task < TASKS; task++) {
            shards.shard(1).execute(() -> {
                begun.release();
                mayEnd.acquireUninterruptibly();
            });
        }
        detector.requireDrain();
        drain(shards.shard(0));
        for (int task = 0; task < TASKS; task++) {
            begun.acquireUninterruptibly();
            assertThat(detector.checkProgress()).isFalse();
            mayEnd.release();
        }
        drain(shards.shard(1));
        assertThat(detector.checkProgress()).isTrue();
    }

    @Test
    void theWarningNamesThePlaceInOneLineSinceTheLogReplacesLineBreaks() {
        SimulatedClock clock = new SimulatedClock();
        StuckShardDetector timed = new StuckShardDetector(List.of(shards.shard(0)), clock);
        timed.checkProgress();
        shards.shard(0).execute(() -> {
            begun.release();
            mayEnd.acquireUninterruptibly();
        });
        begun.acquireUninterruptibly();
        timed.checkProgress();
        clock.advanceMs(StuckShardDetector.WARN_AFTER_MS);

        assertThat(timed.checkProgress()).isFalse();
        assertThat(log.messages()).singleElement().asString().hasLineCount(1).contains(getClass().getName());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStuckShardIsToleratedForAWhileOnlyIfWritersWereHeldBackBefore(boolean wasSaturated) {
        SimulatedClock clock = new SimulatedClock();
        StuckShardDetector timed = new StuckShardDetector(List.of(shards.shard(0)), clock);
        shards.shard(0).execute(() -> {
            begun.release();
            mayEnd.acquireUninterruptibly();
        });
        begun.acquireUninterruptibly();
        assertThat(timed.allowsHeartbeat(wasSaturated)).isTrue();

        clock.advanceMs(StuckShardDetector.OVERLOAD_GRACE_MS - 1);
        assertThat(timed.allowsHeartbeat(true)).isEqualTo(wasSaturated);
        clock.advanceMs(1);
        assertThat(timed.allowsHeartbeat(true)).isFalse();
    }

    private static void drain(EventLoopShard shard) {
        Semaphore done = new Semaphore(0);
        shard.execute(done::release);
        done.acquireUninterruptibly();
    }
}
