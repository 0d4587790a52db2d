package io.tidemark.common.disk;

import io.tidemark.common.port.Clock;
import java.util.concurrent.atomic.AtomicReference;

/** Measures for how long some operations have been running without any of them ending. Safe on any thread. */
public final class PendingWork {
    private record Progress(int running, long atMs) {}

    private final Clock clock;
    private final AtomicReference<Progress> progress = new AtomicReference<>(new Progress(0, 0));

    public PendingWork(Clock clock) {
        this.clock = clock;
    }

    public void run(Runnable operation) {
        progress.updateAndGet(
                last -> new Progress(last.running + 1, last.running == 0 ? clock.monotonicMs() : last.atMs));
        try {
            operation.run();
        } finally {
            progress.updateAndGet(last -> new Progress(last.running - 1, clock.monotonicMs()));
        }
    }

    public long stalledMs() {
        Progress last = progress.get();
        return last.running == 0 ? 0 : clock.monotonicMs() - last.atMs;
    }
}
