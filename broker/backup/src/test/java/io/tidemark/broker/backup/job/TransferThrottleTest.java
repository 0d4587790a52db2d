package io.tidemark.broker.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.port.Shard;
import io.tidemark.sim.SimulatedScheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferThrottleTest {
    private static final int MEGABYTE = 1_000_000;

    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final Shard timer = scheduler.shard("timer");
    private long bytesPerSecond = MEGABYTE;
    private long pausedMs;
    private final TransferThrottle throttle = new TransferThrottle(scheduler.clock(), () -> bytesPerSecond);

    private void pause(long ms) {
        timer.schedule(ms, () -> pausedMs += ms);
        scheduler.runForMs(ms, 100);
    }

    @Test
    void aWindowStartsItsTransfersAtTheRate() throws IOException {
        TransferWindow window = new TransferWindow(Runnable::run, 0,
                bytes -> throttle.admit(bytes, this::pause));
        List<Long> startSeconds = new ArrayList<>();
        for (int i = 0; i < 4; i++)
            window.add(4 * MEGABYTE, () -> Math.round((double) pausedMs / 1_000), startSeconds::add);

        assertThat(startSeconds).containsExactly(0L, 4L, 8L, 12L);
    }

    @Test
    void removingTheLimitEndsAWait() throws IOException {
        throttle.admit(100 * MEGABYTE, this::pause);
        throttle.admit(MEGABYTE, ms -> {
            pause(ms);
            bytesPerSecond = Long.MAX_VALUE;
        });

        assertThat(pausedMs).isBetween(1_000L, 1_010L);
    }

    @Test
    void cancellingAJobEndsItsWait() throws IOException {
        BackupJob job = new BackupJob(scheduler.clock());
        throttle.admit(100 * MEGABYTE, this::pause);
        job.cancel();

        assertThatThrownBy(() -> throttle.admit(MEGABYTE, job::pause)).hasMessageContaining("cancelled");
    }
}
