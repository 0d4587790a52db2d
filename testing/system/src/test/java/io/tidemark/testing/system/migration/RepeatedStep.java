package io.tidemark.testing.system.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Pause;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Repeats a step on a thread of its own until it is stopped or fails. */
final class RepeatedStep {
    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final int PAUSE_MS = 100;

    /** The pauses between steps that nobody waits for; at full speed the servers leave no CPU time for commands. */
    private static final int BACKGROUND_PAUSES = 7;

    interface Step {
        void run() throws Exception;
    }

    private final AtomicInteger completed = new AtomicInteger();
    private final FutureTask<Integer> task;
    private volatile boolean isStopping;
    private volatile int target;

    RepeatedStep(String name, Step step) {
        task = new FutureTask<>(() -> {
            for (; !isStopping; completed.incrementAndGet()) {
                step.run();
                pause();
            }
            return completed.get();
        });
        Thread.ofPlatform().name(name).daemon().start(task);
    }

    private void pause() throws InterruptedException {
        for (int paused = 0; !isStopping
                && paused < (completed.get() < target ? 1 : BACKGROUND_PAUSES); paused++)
            Pause.ms(PAUSE_MS);
    }

    /** Waits for more steps, and throws the failure of any. */
    void awaitMore(int steps) throws Exception {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (target = completed.get() + steps; completed.get() < target; Pause.ms(PAUSE_MS)) {
            if (task.isDone())
                throw new AssertionError("Stopped after " + task.get() + " steps");
            assertThat(System.nanoTime()).as("progress of a writer").isLessThan(deadline);
        }
    }

    /** Lets the current step complete, and throws the failure of any. */
    void stop() throws Exception {
        isStopping = true;
        task.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    void cancel() {
        task.cancel(true);
    }
}
