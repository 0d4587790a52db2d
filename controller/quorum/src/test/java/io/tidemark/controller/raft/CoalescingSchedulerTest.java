package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.Utils;
import io.tidemark.controller.rpc.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests with a real thread. */
class CoalescingSchedulerTest {
    private static final int FAR_MS = 100_000;

    /** Long enough that a slow test still cancels in time. */
    private static final int SOON_MS = 1_500;

    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(1);
    private final CoalescingScheduler scheduler = new CoalescingScheduler(thread, Utils::monotonicMs);
    private final List<String> ran = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void tasksDueAtTheSameTimeShareAWakeUp() {
        for (int i = 0; i < 100; i++) {
            ScheduledFuture<?> _ = scheduler.schedule(() -> {}, FAR_MS, TimeUnit.MILLISECONDS);
        }
        assertThat(thread.getQueue()).as("ticks").hasSizeBetween(1, 99);
    }

    @Test
    void allTasksRunInOrderExceptCancelledOnes() throws Exception {
        ScheduledFuture<?> _ = scheduler.schedule(() -> ran.add("first"), SOON_MS, TimeUnit.MILLISECONDS);
        ScheduledFuture<?> cancelled = scheduler.schedule(() -> ran.add("never"), SOON_MS,
                TimeUnit.MILLISECONDS);
        assertThat(cancelled.cancel(true)).isTrue();
        ScheduledFuture<?> _ = scheduler.schedule(() -> {
            throw new IllegalStateException("a test");
        }, SOON_MS, TimeUnit.MILLISECONDS);
        ScheduledFuture<?> _ = scheduler.schedule(() -> ran.add("second"), SOON_MS, TimeUnit.MILLISECONDS);
        ScheduledFuture<?> _ = scheduler.schedule(() -> ran.add("last"), 2 * SOON_MS, TimeUnit.MILLISECONDS);
        Await.until("the last one ran", () -> ran.contains("last"));
        assertThat(ran).containsExactly("first", "second", "last");
        assertThat(cancelled.isCancelled()).isTrue();
    }

    @Test
    void aLongDelayIsShortenedToShareATick() {
        CoalescingScheduler still = new CoalescingScheduler(thread, () -> 0);
        ScheduledFuture<?> _ = still.schedule(() -> {}, FAR_MS, TimeUnit.MILLISECONDS);
        ScheduledFuture<?> soonAfter = still.schedule(() -> {}, FAR_MS + 100, TimeUnit.MILLISECONDS);
        assertThat(soonAfter.getDelay(TimeUnit.MILLISECONDS)).isEqualTo(FAR_MS);
        assertThat(thread.getQueue()).as("ticks").hasSize(1);
        ScheduledFuture<?> later = still.schedule(() -> {}, FAR_MS + 120, TimeUnit.MILLISECONDS);
        assertThat(later.getDelay(TimeUnit.MILLISECONDS)).isEqualTo(FAR_MS + 120);
    }

    @Test
    void aShortDelayIsNeverShortened() {
        CoalescingScheduler still = new CoalescingScheduler(thread, () -> 0);
        ScheduledFuture<?> _ = still.schedule(() -> {}, 300, TimeUnit.MILLISECONDS);
        ScheduledFuture<?> soonAfter = still.schedule(() -> {}, 320, TimeUnit.MILLISECONDS);
        assertThat(soonAfter.getDelay(TimeUnit.MILLISECONDS)).isEqualTo(320);
    }

    @Test
    void noTaskIsMoreThanATickLate() {
        ScheduledFuture<?> task = scheduler.schedule(() -> {}, FAR_MS, TimeUnit.MILLISECONDS);
        assertThat(task.getDelay(TimeUnit.MILLISECONDS)).isLessThanOrEqualTo(FAR_MS + 20);
        assertThat(thread.getQueue()).hasSize(1);
    }
}
