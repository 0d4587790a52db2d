package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.Waits;
import io.tidemark.sim.FailingFaultHandler;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class ValidationThreadsTest {
    private final FailingFaultHandler faults = new FailingFaultHandler();

    @Test
    void threadsWorkInParallelAndTakeABoundedNumberOfTasks() throws Exception {
        SpareThreads threads = ValidationThreads.of(2, 1, faults);
        Semaphore gate = new Semaphore(0);
        int room = 2 * ValidationThreads.MAX_TASKS;
        for (int task = 0; task < room; task++)
            assertThat(threads.tryRun(gate::acquireUninterruptibly)).isTrue();
        Waits.until("both threads work", () -> gate.getQueueLength() == 2);
        assertThat(threads.tryRun(() -> {})).isFalse();

        gate.release(room);
        Waits.until("there is room again", () -> threads.tryRun(() -> {}));
        threads.close();
        assertThat(gate.availablePermits()).isZero();
        assertThat(threads.tryRun(() -> {})).isFalse();
        faults.assertNothingBroken();
    }

    @Test
    void nodeWithOneCoreLeavesTheWorkToItsShards() {
        assertThat(ValidationThreads.of(1, 4, faults).tryRun(() -> {})).isFalse();
    }
}
