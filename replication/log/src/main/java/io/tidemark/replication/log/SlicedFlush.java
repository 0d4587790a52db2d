package io.tidemark.replication.log;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the rest of a flush that has outlasted its first {@link TimeSlice}. Each slice queues behind the other disk jobs,
 * and several run side by side while that queue is short. Owned by the log's shard.
 */
final class SlicedFlush {
    /** Leaves disk threads for other jobs. */
    static final int MAX_PARALLEL_SLICES = 4;

    /** A flush without a completed slice for this long holds nobody back: appends do not depend on syncs. */
    private static final long STALLED_AFTER_MS = 5_000;

    private final LogFlush flush;
    private final Shard shard;
    private final Executor io;
    private final Clock clock;
    private final long startMs;
    private final Consumer<@Nullable IOException> onEnd;
    private int slices;
    private boolean isComplete;
    private long progressMs;
    private double expectedMs;
    private @Nullable IOException failure;

    /** @param onEnd gets the failure, or null, on the shard once no thread works on the flush */
    SlicedFlush(LogFlush flush, Shard shard, Executor io, Clock clock, long startMs,
            Consumer<@Nullable IOException> onEnd) {
        this.flush = flush;
        this.shard = shard;
        this.io = io;
        this.clock = clock;
        this.startMs = startMs;
        this.onEnd = onEnd;
    }

    void start() {
        proceed(1);
    }

    /**
     * Returns whether the log is ahead of its quota of rolls, which is spread evenly over this flush. The quota is at
     * least half of this flush's rolls, so that writers continue while a large backlog shrinks.
     *
     * @param unflushedRolls including those of this flush, until it is complete
     */
    boolean isOutpaced(int unflushedRolls, int quota) {
        long nowMs = clock.monotonicMs();
        double elapsed = (nowMs - startMs) / expectedMs;
        int laterRolls = isComplete ? unflushedRolls : unflushedRolls - flush.rolls();
        return nowMs - progressMs < STALLED_AFTER_MS
                && laterRolls > Math.ceil(elapsed * Math.max(quota, flush.rolls() / 2));
    }

    private void proceed(int maxSlices) {
        progressMs = clock.monotonicMs();
        expectedMs = (progressMs - startMs) / flush.progress();
        FlushStage<?> stage = flush.currentStage();
        if (failure == null && stage != null) {
            while (slices < maxSlices && stage.hasUnstartedSteps()) {
                slices++;
                long queuedMs = clock.monotonicMs();
                submit(() -> runSlice(stage, queuedMs));
            }
        } else if (slices == 0) {
            end();
        }
    }

    private void end() {
        if (failure == null) {
            submit(this::runRest);
        } else {
            flush.release();
            onEnd.accept(failure);
        }
    }

    private void onSliceEnded(int maxSlices, @Nullable IOException cause) {
        slices--;
        if (failure == null)
            failure = cause;
        proceed(maxSlices);
    }

    private void onComplete() {
        isComplete = true;
        onEnd.accept(null);
    }

    private void submit(Runnable task) {
        try {
            io.execute(task);
        } catch (RejectedExecutionException busy) {
            shard.schedule(GroupCommit.RETRY_MS, () -> submit(task));
        }
    }

    // ---- on an I/O thread

    private void runSlice(FlushStage<?> stage, long queuedMs) {
        long beganMs = clock.monotonicMs();
        try {
            stage.run(TimeSlice.begin(clock));
            boolean isQueueShort = beganMs - queuedMs <= clock.monotonicMs() - beganMs;
            shard.execute(() -> onSliceEnded(isQueueShort ? MAX_PARALLEL_SLICES : 1, null));
        } catch (IOException e) {
            shard.execute(() -> onSliceEnded(0, e));
        }
    }

    private void runRest() {
        try {
            flush.run();
            shard.execute(this::onComplete);
        } catch (IOException e) {
            shard.execute(() -> onEnd.accept(e));
        }
    }
}
