package io.tidemark.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PluginPoolTest {
    private static final int NEVER_MS = 600_000;

    private final FaultHandler faults = new FailingFaultHandler();
    private final ShardGroup shards = ShardGroup.start("test", 1, faults);
    private final CompletableFuture<String> late = new CompletableFuture<>();
    private final BlockingQueue<Optional<String>> results = new LinkedBlockingQueue<>();

    @AfterEach
    void stop() throws InterruptedException {
        late.complete("");
        shards.close(5_000);
    }

    @Test
    void aClientWhoseCallsHangLeavesThreadsForOthers() throws Exception {
        PluginPool pool = pool(CallLanes.WIDTH + 1, NEVER_MS);
        for (int i = 0; i < 100; i++)
            call(pool, "bob", late::get);
        call(pool, "ann", () -> "ann");
        assertThat(results.take()).contains("ann");

        late.complete("bob");
        for (int i = 0; i < 100; i++)
            assertThat(results.take()).contains("bob");
    }

    @Test
    void aCallThatTimesOutInTheQueueIsNeverMade() throws Exception {
        PluginPool pool = pool(1, 20);
        AtomicInteger made = new AtomicInteger();
        for (int i = 0; i < 20; i++)
            call(pool, "bob", () -> made.incrementAndGet() + late.get());
        for (int i = 0; i < 20; i++)
            assertThat(results.take()).isEmpty();

        late.complete("late");
        pool.close(() -> {});
        shards.close(5_000);
        assertThat(made).hasValueLessThanOrEqualTo(1);
        assertThat(results).isEmpty();
    }

    @Test
    void aFullQueueFailsACallAtOnce() throws Exception {
        PluginPool pool = pool(1, NEVER_MS);
        for (int i = 0; i < PluginPool.MAX_WAITING + 2; i++)
            call(pool, "user" + i, late::get);
        assertThat(results.take()).isEmpty();
    }

    @Test
    void aStopEndsTheWaitForAStartThatHangs() {
        StopRequest stop = new StopRequest();
        assertThatThrownBy(() -> pool(1, NEVER_MS).setUp("key", "class", stop, () -> {
            stop.trigger();
            return late.get();
        })).isInstanceOf(CancellationException.class);
    }

    private PluginPool pool(int threads, long timeoutMs) {
        return new PluginPool("test", threads, timeoutMs, SystemClock.INSTANCE, faults);
    }

    private void call(PluginPool pool, String client, Callable<String> work) {
        shards.shard(0).execute(() -> pool.callFor(client, shards.shard(0), work, results::add));
    }
}
