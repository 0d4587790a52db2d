package io.tidemark.replication.replica;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.log.LogOfflineException;
import io.tidemark.replication.log.TimeSlice;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The threads, the clock and the disks' bandwidth with which the replicas of one shard work on their logs in the background.
 *
 * @param io runs flushes, truncations and copies; it may reject tasks
 */
public record JobContext(Shard shard, Clock clock, Executor io, ReplicationLimits limits,
        DiskTurns diskTurns) {
    /** Blocking work that can stop after a {@link TimeSlice}, and continue later. */
    interface SlicedWork {
        /** Returns whether the work is complete. */
        boolean run(BooleanSupplier isSliceOver) throws IOException;
    }

    /** Runs a task on an I/O thread, and submits it again later as long as the threads reject it. */
    public void onIo(Runnable task) {
        try {
            io.execute(task);
        } catch (RejectedExecutionException busy) {
            shard.schedule(limits.ioRetryMs(), () -> onIo(task));
        }
    }

    /** As {@link #onIo(Runnable)}; afterwards runs {@code then} on the shard with the work's failure, or null. */
    public void onIo(IoAction work, Consumer<@Nullable IOException> then) {
        onIo(() -> {
            IOException failure = failureOf(work);
            shard.execute(() -> then.accept(failure));
        });
    }

    /** As {@link #onIo(IoAction, Consumer)}, but the tasks that wait for a thread run between the slices. */
    void onIoInSlices(SlicedWork work, Consumer<@Nullable IOException> then) {
        onIo(() -> runSlices(work, then));
    }

    private void runSlices(SlicedWork work, Consumer<@Nullable IOException> then) {
        try {
            while (!work.run(TimeSlice.begin(clock))) {
                if (tryQueue(() -> runSlices(work, then)))
                    return;
            }
            shard.execute(() -> then.accept(null));
        } catch (IOException e) {
            shard.execute(() -> then.accept(e));
        }
    }

    private boolean tryQueue(Runnable task) {
        try {
            io.execute(task);
            return true;
        } catch (RejectedExecutionException fullOrClosed) {
            return false;
        }
    }

    private static @Nullable IOException failureOf(IoAction work) {
        try {
            work.run();
            return null;
        } catch (IOException e) {
            return e;
        } catch (LogOfflineException e) {
            return new IOException(e.getMessage(), e);
        }
    }

    long nowMs() {
        return clock.monotonicMs();
    }

    /**
     * Returns when to check for records that may stay unflushed for {@code ms}, in milliseconds from now. The result
     * is aligned, so that all logs are checked at the same times.
     */
    public long untilFlushCheckMs(long ms) {
        long nowMs = nowMs();
        return Math.ceilDiv(nowMs + ms, limits.flushCheckMs()) * limits.flushCheckMs() - nowMs;
    }
}
